package io.gossip.spring.boot.grpc;

import io.grpc.ManagedChannelBuilder;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;
import org.springframework.util.ClassUtils;

/**
 * Gives the {@link RoutingPolicy} to each channel of Spring gRPC that has one of our targets, and would use {@code round_robin}. A channel
 * builder tells neither, so this class reads Spring's properties.
 *
 * <p>A service config from the resolver could select the policy too, but would replace the application's own service
 * config, with its retries and deadlines. A channel keeps another policy if its properties, its service config or a
 * customizer of the application names one.
 */
final class ChannelCustomizer<T extends ManagedChannelBuilder<T>> implements GrpcChannelBuilderCustomizer<T>, Ordered {

    private static final String ROUND_ROBIN = "round_robin";

    /**
     * How a version of Spring gRPC names its properties, and applies them.
     *
     * @param order that of the customizer that applies them
     * @param inheritsAddress whether a name without an entry gets the address of the default channel
     */
    private record Version(
            int order, String defaults, String named, String address, String policy, boolean inheritsAddress) {}

    /** Spring gRPC 1.0, for Spring Boot 4.0, differs from its successors. */
    private static final Version VERSION = ClassUtils.isPresent(
                    "org.springframework.boot.grpc.client.autoconfigure.ClientPropertiesChannelBuilderCustomizer",
                    ChannelCustomizer.class.getClassLoader())
            ? new Version(0, "default-channel.", "channels.", "address", "default-load-balancing-policy", true)
            : new Version(
                    HIGHEST_PRECEDENCE,
                    "channel.default.",
                    "channel.",
                    "target",
                    "default.load-balancing-policy",
                    false);

    private final GossipNameResolverProvider provider;
    private final Environment environment;

    ChannelCustomizer(GossipNameResolverProvider provider, Environment environment) {
        this.provider = provider;
        this.environment = environment;
    }

    /** Directly after Spring's properties, so that a policy which the application sets in a customizer of its own stays. */
    @Override
    public int getOrder() {
        return VERSION.order;
    }

    /** A target is either the name of a channel in the properties, or an address, which gets the settings of the default channel. */
    @Override
    public void customize(String target, T channel) {
        channel.setNameResolverArg(GossipNameResolverProvider.OWNER, provider);
        String resolved = environment.resolvePlaceholders(target);
        String named = VERSION.named + target + ".";
        boolean isDefault = resolved.contains(":")
                || target.equals("default")
                || (VERSION.inheritsAddress
                        && setting(named + VERSION.address, "").isEmpty());
        String prefix = isDefault ? VERSION.defaults : named;
        String address = resolved.contains(":") ? resolved : setting(prefix + VERSION.address, "");
        if (GossipNameResolverProvider.resolves(address)
                && setting(prefix + VERSION.policy, ROUND_ROBIN).equals(ROUND_ROBIN)) {
            channel.defaultLoadBalancingPolicy(RoutingPolicy.NAME);
        }
    }

    private String setting(String name, String otherwise) {
        return Binder.get(environment)
                .bind(ConfigurationPropertyName.adapt("spring.grpc.client." + name, '.'), Bindable.of(String.class))
                .map(String::strip)
                .orElseGet(() -> otherwise);
    }
}
