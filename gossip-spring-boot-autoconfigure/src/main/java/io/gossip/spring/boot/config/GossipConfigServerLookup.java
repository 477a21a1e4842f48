package io.gossip.spring.boot.config;

import io.gossip.internal.Internal;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * With {@code spring.cloud.config.discovery.enabled=true}, locates the config server in the cluster.
 *
 * <p>The config client locates its server through a function that a library registers; the first library wins. Eureka
 * and Consul register theirs in a {@code BootstrapRegistryInitializer}, even if they are disabled. This class runs
 * after all initializers and before configuration files are read. It replaces the registered function, and calls it
 * only if the cluster has no config server.
 */
@Internal
public final class GossipConfigServerLookup implements EnvironmentPostProcessor, Ordered {

    private static final String CONFIG_CLIENT =
            "org.springframework.cloud.config.client.ConfigServerInstanceProvider$Function";

    private final ConfigurableBootstrapContext bootstrap;

    /**
     * Called by Spring Boot.
     *
     * @param bootstrap where the config client looks up the function
     */
    public GossipConfigServerLookup(ConfigurableBootstrapContext bootstrap) {
        this.bootstrap = bootstrap;
    }

    @Override
    public int getOrder() {
        return ConfigDataEnvironmentPostProcessor.ORDER - 1;
    }

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (ClassUtils.isPresent(CONFIG_CLIENT, getClass().getClassLoader())) {
            ConfigServerLocator.register(bootstrap, environment);
        }
    }
}
