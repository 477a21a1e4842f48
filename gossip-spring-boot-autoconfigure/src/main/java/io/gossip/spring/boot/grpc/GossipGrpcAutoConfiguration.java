package io.gossip.spring.boot.grpc;

import io.gossip.GossipNode;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.GossipDiscoveryClient;
import io.gossip.spring.boot.internal.ServedCalls;
import io.gossip.spring.boot.internal.SpringTests;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests;
import io.gossip.spring.boot.loadbalancer.internal.Failovers;
import io.gossip.spring.boot.loadbalancer.internal.RoutingConfiguration;
import io.gossip.spring.boot.loadbalancer.internal.ZonesByService;
import io.gossip.spring.boot.registry.GossipRegistration;
import io.gossip.spring.boot.registry.GossipServiceRegistry;
import io.gossip.spring.boot.registry.GossipServiceRegistryAutoConfiguration;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolverProvider;
import io.grpc.ServerBuilder;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/** Service discovery for gRPC clients, and registration of gRPC servers. */
@AutoConfiguration(after = {GossipAutoConfiguration.class, GossipServiceRegistryAutoConfiguration.class})
@ConditionalOnClass({NameResolverProvider.class, DiscoveryClient.class})
@ConditionalOnBean(GossipNode.class)
public final class GossipGrpcAutoConfiguration {

    /** For all gRPC clients, with or without Spring gRPC. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnDiscoveryEnabled
    @Import(RoutingConfiguration.class)
    static class Client {

        @Bean
        static GossipNameResolverProvider gossipNameResolverProvider(
                ObjectProvider<DiscoveryClient> client,
                ObjectProvider<ServiceCatalog> catalog,
                ObjectProvider<GossipProperties> properties,
                ObjectProvider<ZonesByService> zones,
                ObjectProvider<Failovers> failovers,
                ObjectProvider<Serf> serf,
                BeanFactory beans) {
            return new GossipNameResolverProvider(
                    () -> client.getIfAvailable(() -> new GossipDiscoveryClient(catalog.getObject())),
                    () -> properties.getObject().loadbalancer(),
                    service -> {
                        Serf node = serf.getObject();
                        return zones.getObject()
                                .of(service, () -> node.self().tags().get("zone"));
                    },
                    service -> failovers.getObject().of(service),
                    () -> ChannelReach.of(
                            new ConnectionTests(SpringTests.isTest(beans)),
                            properties.getObject().loadbalancer()),
                    member -> {
                        if (properties.getObject().loadbalancer().learnFromCalls()) {
                            serf.getObject().probeNow(member);
                        }
                    },
                    System::nanoTime);
        }
    }

    /** A class of its own, because Spring loads the types in all methods of a configuration, whatever their conditions. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(GrpcChannelBuilderCustomizer.class)
    @ConditionalOnDiscoveryEnabled
    static class SpringGrpcClient {

        /** Runs first, so that a policy which the application sets in a customizer of its own stays. */
        @Bean
        @Order(Ordered.HIGHEST_PRECEDENCE)
        <T extends ManagedChannelBuilder<T>> GrpcChannelBuilderCustomizer<T> gossipChannelBuilderCustomizer(
                GossipNameResolverProvider provider, GossipProperties properties, Environment environment) {
            return (target, channel) -> {
                channel.setNameResolverArg(GossipNameResolverProvider.OWNER, provider);
                // A target is either the name of a channel in Spring Boot's properties, or an address, which gets the
                // settings of the channel "default".
                String resolved = environment.resolvePlaceholders(target);
                String named = resolved.contains(":") ? "default" : target;
                String address = resolved.contains(":") ? resolved : setting(environment, named, "target", target);
                String policy = setting(environment, named, "default.load-balancing-policy", "round_robin");
                if (provider.isRouted(address) && policy.equals("round_robin")) {
                    channel.defaultLoadBalancingPolicy(RoutingPolicy.NAME);
                }
                if (properties.loadbalancer().learnFromCalls()) {
                    ChannelCalls calls = new ChannelCalls(System::nanoTime);
                    channel.setNameResolverArg(ChannelCalls.KEY, calls).intercept(calls);
                }
            };
        }

        private static String setting(Environment environment, String channel, String name, String otherwise) {
            var property = ConfigurationPropertyName.adapt("spring.grpc.client.channel." + channel + "." + name, '.');
            return Binder.get(environment)
                    .bind(property, Bindable.of(String.class))
                    .map(String::strip)
                    .orElseGet(() -> otherwise);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(GrpcServerStartedEvent.class)
    @ConditionalOnBean(GossipRegistration.class)
    static class Server {

        @Bean
        GrpcPortRegistration gossipGrpcPortRegistration(
                GossipRegistration registration, GossipServiceRegistry registry, GossipProperties properties) {
            return new GrpcPortRegistration(
                    registration, registry, properties.registration().metadata());
        }

        @Bean
        @ConditionalOnBean(value = ServedCalls.class, search = SearchStrategy.CURRENT)
        <T extends ServerBuilder<T>> ServerBuilderCustomizer<T> gossipServerBuilderCustomizer(ServedCalls calls) {
            return server -> server.intercept(new GrpcOutcomes(calls));
        }
    }
}
