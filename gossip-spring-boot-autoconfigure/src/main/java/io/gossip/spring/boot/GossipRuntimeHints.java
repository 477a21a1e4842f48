package io.gossip.spring.boot;

import io.gossip.spring.boot.internal.migration.MigrationProperties;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;

/** What a native image needs besides the hints that Spring derives from the beans. */
final class GossipRuntimeHints implements RuntimeHintsRegistrar {

    /** Classes of optional libraries that the starter looks up by name. A test compares them with the code. */
    private static final List<String> LOOKED_UP = List.of(
            "com.alibaba.cloud.nacos.discovery.NacosDiscoveryClient",
            "com.netflix.discovery.EurekaClient",
            "org.springframework.boot.grpc.client.autoconfigure.ClientPropertiesChannelBuilderCustomizer",
            "org.springframework.boot.health.registry.HealthContributorRegistry",
            "org.springframework.boot.web.server.context.WebServerApplicationContext",
            "org.springframework.cloud.config.client.ConfigServerInstanceProvider$Function",
            "org.springframework.cloud.gateway.discovery.DiscoveryClientRouteDefinitionLocator",
            "org.springframework.cloud.gateway.route.RouteDefinitionLocator",
            "org.springframework.cloud.gateway.server.mvc.config.GatewayMvcProperties",
            "org.springframework.cloud.openfeign.FeignClient",
            "org.springframework.web.ErrorResponse",
            "org.springframework.web.reactive.function.client.WebClient",
            "org.springframework.web.service.registry.HttpServiceProxyRegistry",
            "org.springframework.web.servlet.function.ServerResponse",
            "reactor.core.publisher.Mono",
            "reactor.core.scheduler.Schedulers");

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
        ReflectionHints reflection = hints.reflection();
        // UnknownProperties reads the names of the records' components.
        new BindingReflectionHintsRegistrar()
                .registerReflectionHints(
                        reflection, GossipProperties.class, MemberlistProperties.class, MigrationProperties.class);
        LOOKED_UP.forEach(type -> reflection.registerType(TypeReference.of(type)));
        // JNDI creates it to look up the SRV records of seeds.
        reflection.registerType(
                TypeReference.of("com.sun.jndi.dns.DnsContextFactory"), MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS);
        // Jackson and the expressions of a gateway's discovery locator call its getters.
        reflection.registerType(
                TypeReference.of("io.gossip.spring.boot.discovery.GossipServiceInstance"),
                MemberCategory.INVOKE_PUBLIC_METHODS);
    }
}
