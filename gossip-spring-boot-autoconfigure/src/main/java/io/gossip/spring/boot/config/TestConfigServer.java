package io.gossip.spring.boot.config;

import io.gossip.spring.boot.internal.SpringTests;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.config.client.ConfigClientFailFastException;
import org.springframework.cloud.config.client.ConfigClientProperties;
import org.springframework.cloud.config.client.ConfigServerBootstrapper.LoadContext;
import org.springframework.cloud.config.client.ConfigServerBootstrapper.LoaderInterceptor;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The config server of a test that joins no cluster: the one at {@code spring.cloud.config.uri}, and that one is
 * optional. The application's {@code fail-fast} is meant for the server in the cluster, which the test cannot have.
 *
 * <p>To use the cluster's config server, a test sets the seeds in {@code @SpringBootTest(properties = ...)}.
 * {@code @DynamicPropertySource} sets them too late.
 */
final class TestConfigServer {

    /** A default property, because a refresh keeps those and drops the properties of the test. */
    private static final String MARK = TestConfigServer.class.getName();

    private final Supplier<ConfigClientProperties> client;
    private volatile boolean used;

    private TestConfigServer(Supplier<ConfigClientProperties> client) {
        this.client = client;
    }

    /** Returns null unless the environment is that of a test that joins no cluster. */
    static @Nullable TestConfigServer of(ConfigurableEnvironment environment, Supplier<ConfigClientProperties> client) {
        if (!environment.containsProperty(MARK) && !SpringTests.startsWithoutCluster(environment)) {
            return null;
        }
        DefaultPropertiesPropertySource.addOrMerge(Map.of(MARK, true), environment.getPropertySources());
        return new TestConfigServer(client);
    }

    /** The URIs that the client would use without discovery. From now on the start does not depend on them. */
    List<ServiceInstance> instances(String serviceId, Log log) {
        ConfigClientProperties properties = client.get();
        properties.setFailFast(false);
        used = true;
        log.info(
                "This test joins no cluster, so it uses the config server at spring.cloud.config.uri if there is one."
                        + " To use the one in the cluster, set gossip.enabled=true or gossip.seeds in the properties of the test");
        return Stream.of(properties.getUri())
                .map(uri -> instance(serviceId, URI.create(uri)))
                .toList();
    }

    private static ServiceInstance instance(String serviceId, URI uri) {
        String[] credentials = Objects.toString(uri.getUserInfo(), "").split(":", 2);
        Map<String, String> metadata =
                credentials.length == 2 ? Map.of("user", credentials[0], "password", credentials[1]) : Map.of();
        return new DefaultServiceInstance(serviceId, serviceId, uri.getHost(), uri.getPort(), false, metadata) {
            @Override
            public URI getUri() {
                return uri; // with its scheme and path
            }
        };
    }

    /** An import without {@code optional:} fails whatever {@code fail-fast} says. */
    void makeImportOptional(ConfigurableBootstrapContext bootstrap) {
        var registered = bootstrap.getRegisteredInstanceSupplier(LoaderInterceptor.class);
        bootstrap.register(LoaderInterceptor.class, context -> {
            LoaderInterceptor other = registered == null ? null : registered.get(context);
            return load -> load(load, other);
        });
    }

    private @Nullable ConfigData load(LoadContext load, @Nullable LoaderInterceptor other) {
        if (used) {
            load.getResource().getProperties().setFailFast(false); // or else it would be retried
        }
        try {
            return other == null
                    ? load.getInvocation().apply(load.getLoaderContext(), load.getResource())
                    : other.apply(load);
        } catch (ConfigClientFailFastException e) {
            if (!used) {
                throw e;
            }
            load.getResource()
                    .getLog()
                    .warn("This test starts without a config server: " + NestedExceptionUtils.getMostSpecificCause(e));
            return ConfigData.EMPTY;
        }
    }
}
