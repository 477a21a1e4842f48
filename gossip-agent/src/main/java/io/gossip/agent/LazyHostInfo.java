package io.gossip.agent;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.support.EnvironmentPostProcessorApplicationListener;
import org.springframework.boot.support.EnvironmentPostProcessorsFactory;
import org.springframework.cloud.client.HostInfoEnvironmentPostProcessor;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Spring Cloud's two properties for this host, looked up only if a setting refers to them. Spring Cloud itself makes
 * every start wait for the name server: for a second, or without a limit if the machine has no IPv4 network.
 */
final class LazyHostInfo extends EnumerablePropertySource<Object> {

    private final Supplier<InetUtils.HostInfo> host;

    private LazyHostInfo(Environment environment) {
        super("springCloudClientHostInfo");
        host = SingletonSupplier.of(() -> lookUp(environment));
    }

    /** If this is the listener that calls Spring Cloud's look-up, returns one that adds this source instead. */
    static ApplicationListener<?> installIn(ApplicationListener<?> listener) {
        if (!(listener instanceof EnvironmentPostProcessorApplicationListener)) {
            return listener;
        }
        EnvironmentPostProcessor lazy =
                (environment, application) -> environment.getPropertySources().addLast(new LazyHostInfo(environment));
        EnvironmentPostProcessorsFactory all =
                EnvironmentPostProcessorsFactory.fromSpringFactories(LazyHostInfo.class.getClassLoader());
        return EnvironmentPostProcessorApplicationListener.with(
                (logs, bootstrap) -> all.getEnvironmentPostProcessors(logs, bootstrap).stream()
                        .map(processor -> processor instanceof HostInfoEnvironmentPostProcessor ? lazy : processor)
                        .toList());
    }

    /** None, because Spring Cloud reads each listed property to see whether it is encrypted. */
    @Override
    public String[] getPropertyNames() {
        return new String[0];
    }

    @Override
    public @Nullable Object getProperty(String property) {
        return switch (property) {
            case "spring.cloud.client.hostname" -> host.get().getHostname();
            case "spring.cloud.client.ip-address" -> host.get().getIpAddress();
            default -> null;
        };
    }

    private static InetUtils.HostInfo lookUp(Environment environment) {
        try (InetUtils utils = new InetUtils(
                Binder.get(environment).bindOrCreate(InetUtilsProperties.PREFIX, InetUtilsProperties.class))) {
            return utils.findFirstNonLoopbackHostInfo();
        }
    }
}
