package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.discovery.ServiceRegistration;
import io.gossip.discovery.ServiceTags;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.testing.FreePorts;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;

/** Calls to services with one instance whose port is closed, although its node is alive. */
class RefusedCallIT {

    private static final int CALLS = 10;

    @Test
    void onlyTheFirstCallToAClosedPortFails() throws Exception {
        int gossipPort = FreePorts.first();
        List<String> arguments =
                TestApplication.arguments("storefront", gossipPort, "--gossip.loadbalancer.retry-refused=false");
        try (ConfigurableApplicationContext storefront = TestApplication.start(WebApplication.class, arguments);
                GossipNode stock = Gossip.builder()
                        .bind("127.0.0.1", 0)
                        .name("stock")
                        .label("test-" + gossipPort)
                        .seeds(storefront
                                .getBean(GossipNode.class)
                                .advertisedAddress()
                                .toString())
                        .start()) {
            int open = storefront.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
            // The last of the ten free ports are closed.
            stock.serf()
                    .setTags(ServiceTags.toTags(
                            List.of(
                                    service("blocking", open),
                                    service("blocking", gossipPort + 8),
                                    service("reactive", open),
                                    service("reactive", gossipPort + 9)),
                            Map.of()))
                    .get();
            DiscoveryClient discovery = storefront.getBean(DiscoveryClient.class);
            await().until(() -> discovery.getInstances("reactive").size() == 2);

            RestClient blocking = storefront.getBean(RestClient.Builder.class).build();
            assertThat(failures(() -> blocking.get()
                            .uri("http://blocking/answer")
                            .retrieve()
                            .body(String.class)))
                    .isEqualTo(1);
            WebClient reactive = storefront.getBean(WebClient.Builder.class).build();
            assertThat(failures(() -> reactive.get()
                            .uri("http://reactive/answer")
                            .retrieve()
                            .bodyToMono(String.class)
                            .block()))
                    .isEqualTo(1);

            assertThat(discovery.getInstances("blocking")).hasSize(2);
            assertThat(storefront.getBean(Serf.class).member("stock"))
                    .hasValueSatisfying(member -> assertThat(member.status()).isEqualTo(MemberStatus.ALIVE));
        }
    }

    private static int failures(Supplier<String> call) {
        int failures = 0;
        for (int i = 0; i < CALLS; i++) {
            try {
                assertThat(call.get()).isEqualTo("here");
            } catch (ResourceAccessException | WebClientRequestException refused) {
                failures++;
            }
        }
        return failures;
    }

    private static ServiceRegistration service(String name, int port) {
        return new ServiceRegistration(name, port, false, null, Map.of());
    }

    @RestController
    static class Answer {

        @GetMapping("/answer")
        String answer() {
            return "here";
        }
    }

    static class WebApplication extends TestApplication {

        @Bean
        Answer answer() {
            return new Answer();
        }

        @Bean
        @LoadBalanced
        RestClient.Builder balancedClient() {
            return RestClient.builder();
        }

        @Bean
        @LoadBalanced
        WebClient.Builder balancedReactiveClient() {
            return WebClient.builder();
        }
    }
}
