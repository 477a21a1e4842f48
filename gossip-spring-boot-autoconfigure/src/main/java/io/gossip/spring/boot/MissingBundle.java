package io.gossip.spring.boot;

import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.ssl.JksSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.core.env.Environment;

/**
 * In a run that needs no secrets, empties the node's SSL bundle if its files cannot be read. Spring Boot would fail
 * before the node exists: it watches the files for {@code reload-on-update}, and reads them for {@code verify-keys} and
 * its meters.
 */
final class MissingBundle implements BeanPostProcessor {

    private final Environment environment;

    MissingBundle(Environment environment) {
        this.environment = environment;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        if (bean instanceof SslProperties ssl) {
            SslProperties.Bundles bundles = ssl.getBundle();
            emptyIfUnreadable(bundles.getPem(), PropertiesSslBundle::get, PemSslBundleProperties::new);
            emptyIfUnreadable(bundles.getJks(), PropertiesSslBundle::get, JksSslBundleProperties::new);
        }
        return bean;
    }

    private <P> void emptyIfUnreadable(Map<String, P> bundles, Function<P, SslBundle> reader, Supplier<P> empty) {
        if (bundles.isEmpty()) {
            return;
        }
        GossipProperties properties = GossipProperties.of(Binder.get(environment));
        String name = properties.ssl().bundle();
        P bundle = name == null ? null : bundles.get(name);
        if (bundle == null || NodeSettings.modeOf(properties).needsSecrets()) {
            return;
        }
        try {
            SslStoreBundle stores = reader.apply(bundle).getStores();
            stores.getKeyStore();
            stores.getTrustStore();
        } catch (RuntimeException unreadable) {
            bundles.put(name, empty.get());
        }
    }
}
