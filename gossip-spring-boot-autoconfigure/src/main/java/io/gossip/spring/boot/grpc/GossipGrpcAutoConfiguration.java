package io.gossip.spring.boot.grpc;

import io.gossip.GossipNode;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.GossipDiscoveryClient;
import io.gossip.spring.boot.internal.ServedCalls;
import io.gossip.spring.boot.internal.ServiceSettings;
import io.gossip.spring.boot.internal.source.EmergencyFile;
import io.gossip.spring.boot.loadbalancer.internal.BalancedServices;
import io.gossip.spring.boot.loadbalancer.internal.RoutingConfiguration;
import io.gossip.spring.boot.registry.GossipRegistration;
import io.gossip.spring.boot.registry.GossipServiceRegistry;
import io.gossip.spring.boot.registry.GossipServiceRegistryAutoConfiguration;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolverProvider;
import io.grpc.ServerBuilder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/** Service discovery for gRPC clients, and registration of gRPC servers. */
@AutoConfiguration(
        after = {GossipAutoConfiguration.class, GossipServiceRegistryAutoConfiguration.class},
        afterName = "org.springframework.boot.grpc.client.autoconfigure.GrpcClientAutoConfiguration")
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
                ObjectProvider<BalancedServices> services,
                ObjectProvider<EmergencyFile> emergency,
                ObjectProvider<Serf> serf) {
            return new GossipNameResolverProvider(
                    () -> client.getIfAvailable(() -> new GossipDiscoveryClient(catalog.getObject())),
                    service -> {
                        Serf node = serf.getObject();
                        emergency.getObject().expectGrpcPort(service);
                        String fallback = ServiceSettings.find(
                                service, properties.getObject().loadbalancer().fallbacks());
                        if (fallback != null) {
                            emergency.getObject().expectGrpcPort(fallback);
                        }
                        return services.getObject()
                                .grpc(service, () -> node.self().tags().get("zone"));
                    },
                    member -> {
                        if (properties.getObject().loadbalancer().learnFromCalls()) {
                            serf.getObject().probeNow(member);
                        }
                    });
        }
    }

    /** A class of its own, because Spring loads the types in all methods of a configuration, whatever their conditions. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(GrpcChannelBuilderCustomizer.class)
    @ConditionalOnDiscoveryEnabled
    static class SpringGrpcClient {

        @Bean
        @Fallback
        <T extends ManagedChannelBuilder<T>> GrpcChannelBuilderCustomizer<T> gossipChannelBuilderCustomizer(
                GossipNameResolverProvider provider, Environment environment) {
            return new ChannelCustomizer<>(provider, environment);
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
        @Fallback
        @ConditionalOnBean(value = ServedCalls.class, search = SearchStrategy.CURRENT)
        <T extends ServerBuilder<T>> ServerBuilderCustomizer<T> gossipServerBuilderCustomizer(ServedCalls calls) {
            return server -> server.intercept(new GrpcOutcomes(calls));
        }
    }
}
