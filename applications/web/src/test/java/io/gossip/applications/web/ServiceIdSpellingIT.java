package io.gossip.applications.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.GossipBuilderCustomizer;
import io.gossip.spring.boot.discovery.GossipDiscoveryClientAutoConfiguration;
import io.gossip.spring.boot.discovery.GossipDiscoveryEventsAutoConfiguration;
import io.gossip.spring.boot.discovery.GossipReactiveDiscoveryClientAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.gateway.discovery.DiscoveryClientRouteDefinitionLocator;
import org.springframework.cloud.gateway.discovery.DiscoveryLocatorProperties;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.cloud.gateway.route.RouteDefinitionLocator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** {@code applications/libraries} moves a real gateway from Eureka. */
@ExtendWith(OutputCaptureExtension.class)
class ServiceIdSpellingIT {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    GossipAutoConfiguration.class,
                    GossipDiscoveryEventsAutoConfiguration.class,
                    GossipDiscoveryClientAutoConfiguration.class,
                    GossipReactiveDiscoveryClientAutoConfiguration.class,
                    CompositeDiscoveryClientAutoConfiguration.class,
                    ReactiveCompositeDiscoveryClientAutoConfiguration.class))
            .withBean(
                    GossipBuilderCustomizer.class,
                    () -> node -> node.tag("service", "inventory").tag("port", "80"))
            .withPropertyValues("gossip.bind-port=0", "gossip.seeds=");

    @Configuration(proxyBeanMethods = false)
    static class Gateway {

        /** Its declared type does not tell that it is a discovery locator. */
        @Bean
        RouteDefinitionLocator locator(ReactiveDiscoveryClient client) {
            return new DiscoveryClientRouteDefinitionLocator(client, new DiscoveryLocatorProperties());
        }
    }

    @ParameterizedTest
    @CsvSource({"'', inventory", "false, inventory", "true, INVENTORY", "'\"true\"', INVENTORY"})
    void thePropertyChoosesTheSpellingOfInstancesAndRoutes(String upperCase, String id) {
        runner.withUserConfiguration(Gateway.class)
                .withPropertyValues("gossip.upper-case-service-ids=" + upperCase)
                .run(context -> {
                    DiscoveryClient discovery = context.getBean(DiscoveryClient.class);
                    assertThat(discovery.getServices()).as("as with Eureka").containsExactly("inventory");
                    assertThat(discovery.getInstances("inventory"))
                            .extracting(ServiceInstance::getServiceId)
                            .containsExactly(id);
                    assertThat(context.getBean(DiscoveryClientRouteDefinitionLocator.class)
                                    .getRouteDefinitions()
                                    .toIterable())
                            .extracting(RouteDefinition::getId)
                            .containsExactly("ReactiveCompositeDiscoveryClient_" + id);
                });
    }

    @Test
    void aGatewayWithPropertiesForEurekaIsWarnedUntilItChooses(CapturedOutput output) {
        ApplicationContextRunner gateway = runner.withUserConfiguration(Gateway.class);
        String eureka = "eureka.client.service-url.defaultZone=http://eureka";

        start(gateway);
        start(runner.withPropertyValues(eureka));
        start(gateway.withPropertyValues(eureka, "gossip.upper-case-service-ids=false"));
        assertThat(output).doesNotContain("gossip.upper-case-service-ids");

        start(gateway.withPropertyValues(eureka));
        assertThat(output).contains("gossip.upper-case-service-ids=true");
    }

    private static void start(ApplicationContextRunner application) {
        application.run(context -> assertThat(context).hasNotFailed());
    }
}
