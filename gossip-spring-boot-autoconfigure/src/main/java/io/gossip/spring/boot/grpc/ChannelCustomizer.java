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

    /** Spring gRPC 1.0, for Spring Boot 4.0, has other properties than its successors. It applies them in a customizer of the order 0. */
    private static final boolean VERSION_1_0 = ClassUtils.isPresent(
            "org.springframework.boot.grpc.client.autoconfigure.ClientPropertiesChannelBuilderCustomizer",
            ChannelCustomizer.class.getClassLoader());

    private final GossipNameResolverProvider provider;
    private final Environment environment;

    ChannelCustomizer(GossipNameResolverProvider provider, Environment environment) {
        this.provider = provider;
        this.environment = environment;
    }

    /** Directly after Spring's properties, so that a policy which the application sets in a customizer of its own stays. */
    @Override
    public int getOrder() {
        return VERSION_1_0 ? 0 : HIGHEST_PRECEDENCE;
    }

    /** A target is either the name of a channel in the properties, or an address, which gets the settings of the default channel. */
    @Override
    public void customize(String target, T channel) {
        channel.setNameResolverArg(GossipNameResolverProvider.OWNER, provider);
        String resolved = environment.resolvePlaceholders(target);
        String defaults = VERSION_1_0 ? "default-channel." : "channel.default.";
        String named = resolved.contains(":") || target.equals("default")
                ? defaults
                : (VERSION_1_0 ? "channels." : "channel.") + target + ".";
        if (VERSION_1_0 && setting(named + "address", "").isEmpty()) {
            named = defaults; // there, a name without an entry gets the default channel's address too
        }
        String address = resolved.contains(":") ? resolved : setting(named + (VERSION_1_0 ? "address" : "target"), "");
        String policy = setting(
                named + (VERSION_1_0 ? "default-load-balancing-policy" : "default.load-balancing-policy"), ROUND_ROBIN);
        if (GossipNameResolverProvider.resolves(address) && policy.equals(ROUND_ROBIN)) {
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
