package io.gossip.spring.boot;

import io.gossip.Credentials;
import io.gossip.runtime.ConfigurationException;
import java.io.UncheckedIOException;
import java.security.KeyStore;
import java.util.function.Supplier;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.ssl.JksSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.util.StringUtils;

/**
 * The certificate of the node, from an SSL bundle that may be reloaded. While the bundle is not usable, {@link #get} throws the reason: the
 * node then keeps its old certificate, and reports why.
 */
final class NodeCertificate implements Supplier<Credentials> {

    private static final String PROPERTY = "gossip.ssl.bundle";

    private volatile Supplier<Credentials> current;

    private NodeCertificate(String name, SslBundle bundle) {
        Credentials first = usable(name, bundle);
        this.current = () -> first;
    }

    /**
     * Reads a bundle of the application.
     *
     * @throws ConfigurationException if there is no such bundle, or it is not sufficient
     */
    static NodeCertificate of(String name, @Nullable SslBundles bundles) {
        if (bundles == null) {
            throw new ConfigurationException(PROPERTY, "'" + name + "'", "absent: this application has no SSL bundles");
        }
        try {
            NodeCertificate certificate = new NodeCertificate(name, bundles.getBundle(name));
            bundles.addBundleUpdateHandler(name, renewed -> certificate.renew(name, renewed));
            return certificate;
        } catch (NoSuchSslBundleException e) {
            throw new ConfigurationException(
                    PROPERTY, "'" + name + "'", "one of the bundles in spring.ssl.bundle: " + bundles.getBundleNames());
        }
    }

    /** Reads a bundle before the application context exists. */
    static NodeCertificate of(String name, Binder binder) {
        return new NodeCertificate(name, bundle(PROPERTY, name, binder));
    }

    /** Reads the bundle that any property names, before the application context exists. */
    static SslBundle bundle(String property, String name, Binder binder) {
        String properties = "spring.ssl.bundle.%s." + name;
        return binder.bind(properties.formatted("pem"), PemSslBundleProperties.class)
                .map(PropertiesSslBundle::get)
                .orElseGet(() -> binder.bind(properties.formatted("jks"), JksSslBundleProperties.class)
                        .map(PropertiesSslBundle::get)
                        .orElseThrow(() -> new ConfigurationException(
                                property, "'" + name + "'", "a bundle in spring.ssl.bundle")));
    }

    private void renew(String name, SslBundle bundle) {
        try {
            Credentials renewed = usable(name, bundle);
            current = () -> renewed;
        } catch (ConfigurationException e) {
            current = () -> {
                throw e;
            };
        }
    }

    /** Without an authority of its own, the bundle would trust every certificate that browsers accept. */
    private static Credentials usable(String name, SslBundle bundle) {
        try {
            KeyStore own = bundle.getStores().getKeyStore();
            KeyStore authorities = bundle.getStores().getTrustStore();
            if (own == null || authorities == null) {
                throw new ConfigurationException(
                        PROPERTY,
                        "'" + name + "'",
                        "a bundle with a keystore, for this node, and a truststore with the authority of the cluster");
            }
            String password = bundle.getKey().getPassword() == null
                    ? bundle.getStores().getKeyStorePassword()
                    : bundle.getKey().getPassword();
            String alias = StringUtils.hasLength(bundle.getKey().getAlias())
                    ? bundle.getKey().getAlias()
                    : null;
            return Credentials.of(own, alias, password == null ? null : password.toCharArray(), authorities)
                    .with(parameters(bundle.getOptions()));
        } catch (ConfigurationException e) {
            throw e.property().equals(PROPERTY)
                    ? e
                    : new ConfigurationException(PROPERTY, "'" + name + "' with " + e.value(), e.allowed());
        } catch (IllegalStateException | IllegalArgumentException | UncheckedIOException e) {
            throw new ConfigurationException(PROPERTY, "'" + name + "'", "a readable bundle: " + e.getMessage());
        }
    }

    private static SSLParameters parameters(SslOptions options) {
        return new SSLParameters(options.getCiphers(), options.getEnabledProtocols());
    }

    @Override
    public Credentials get() {
        return current.get();
    }
}
