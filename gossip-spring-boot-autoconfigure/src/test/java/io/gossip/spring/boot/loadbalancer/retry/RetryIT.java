package io.gossip.spring.boot.loadbalancer.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.spring.boot.AfterTheBuild;
import io.gossip.spring.boot.loadbalancer.CallFailure;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpEntity;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * Balanced calls while one of two instances refuses connections. Feign and the gateways are tested in applications/web.
 */
@Tag("slow")
class RetryIT {

    /** Even, so that round robin sends exactly half of the calls to the closed port first. */
    private static final int CALLS = 8;

    private static Inventory inventory;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start() throws Exception {
        inventory = new Inventory();
        application = start("gossip.loadbalancer.retry-refused=true");
    }

    @AfterAll
    static void stop() {
        application.close();
        inventory.close();
    }

    @ParameterizedTest
    @EnumSource
    void noCallFails(Client client) {
        for (int call = 0; call < CALLS; call++) {
            assertThat(client.send(application, HttpMethod.GET, "/echo", "")).isEqualTo("GET ");
            assertThat(client.send(application, HttpMethod.POST, "/echo", "jug"))
                    .isEqualTo("POST jug");
            // An odd number of choices, so that both methods reach the closed port.
            client.send(application, HttpMethod.GET, "/echo", "");
        }
        assertThat(inventory.calls()).isEqualTo(3 * CALLS);
    }

    @ParameterizedTest
    @EnumSource
    void doesNotRepeatACallAfterAnErrorResponse(Client client) {
        for (int call = 0; call < CALLS; call++) {
            assertThatThrownBy(() -> client.send(application, HttpMethod.POST, "/broken", "jug"))
                    .hasMessageContaining("500");
            assertThat(inventory.calls()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void doesNotRepeatACallWhoseRedirectIsRefused(Client client) {
        for (int call = 0; call < CALLS; call++) {
            assertThatThrownBy(() -> client.send(application, HttpMethod.POST, "/moved", "jug"))
                    .isNotNull();
            assertThat(inventory.calls()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void doesNotRepeatACallAfterATimeout(Client client) {
        for (int call = 0; call < 2; call++) {
            assertThatThrownBy(() -> client.send(application, HttpMethod.GET, "/silent", ""))
                    .isNotNull();
            assertThat(inventory.calls()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void callsReachTheLastInstanceThatIsLeft(Client client) {
        try (var caller = start(inventory.mostlyDead(), "gossip.loadbalancer.learn-from-calls=true")) {
            for (int call = 0; call < 5 * CALLS; call++) {
                assertThat(client.send(caller, HttpMethod.POST, "/echo", "jug")).isEqualTo("POST jug");
            }
        }
        inventory.calls();
    }

    @ParameterizedTest
    @EnumSource
    void avoidsAnInstanceThatAnswersWithErrors(Client client) throws Exception {
        try (Inventory sick = new Inventory();
                var caller = start(inventory.beside(sick), "gossip.loadbalancer.retry-refused=false")) {
            sick.answerWith(500);
            int failed = 0;
            for (int call = 0; call < 60; call++) {
                try {
                    client.send(caller, HttpMethod.GET, "/echo", "");
                } catch (RuntimeException error) {
                    failed++;
                }
            }

            assertThat(sick.calls()).isBetween(5, 10).isEqualTo(failed);
        }
        inventory.calls();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void canBeDisabled(boolean afterTheBuild) {
        String off = "gossip.loadbalancer.retry-refused=false";
        try (var without = afterTheBuild
                ? start(
                        new SpringApplicationBuilder(Caller.class).initializers(AfterTheBuild.set(off)),
                        inventory.properties(),
                        "gossip.loadbalancer.learn-from-calls=false")
                : start(off)) {
            for (Client client : Client.values()) {
                int failed = 0;
                for (int call = 0; call < CALLS; call++) {
                    try {
                        client.send(without, HttpMethod.GET, "/echo", "");
                    } catch (RuntimeException refused) {
                        assertThat(CallFailure.of(refused)).isEqualTo(CallFailure.REFUSED);
                        failed++;
                    }
                }
                assertThat(failed).as(client.name()).isEqualTo(CALLS / 2);
            }
        }
        inventory.calls();
    }

    private static ConfigurableApplicationContext start(String property) {
        return start(inventory.properties(), "gossip.loadbalancer.learn-from-calls=false", property);
    }

    static ConfigurableApplicationContext start(List<String> instances, String... properties) {
        return start(new SpringApplicationBuilder(Caller.class), instances, properties);
    }

    private static ConfigurableApplicationContext start(
            SpringApplicationBuilder caller, List<String> instances, String... properties) {
        List<String> arguments = new ArrayList<>(instances);
        arguments.addAll(List.of("gossip.bind-port=0", "gossip.seeds="));
        arguments.addAll(List.of(properties));
        return caller.web(WebApplicationType.NONE)
                .run(arguments.stream().map(argument -> "--" + argument).toArray(String[]::new));
    }

    enum Client {
        REST_CLIENT {
            @Override
            String send(ApplicationContext application, HttpMethod method, String path, String body) {
                var request = application
                        .getBean(RestClient.Builder.class)
                        .build()
                        .method(method)
                        .uri("http://inventory" + path);
                return (body.isEmpty() ? request : request.body(body))
                        .retrieve()
                        .body(String.class);
            }
        },
        REST_TEMPLATE {
            @Override
            @SuppressWarnings("removal")
            String send(ApplicationContext application, HttpMethod method, String path, String body) {
                return application
                        .getBean(RestTemplate.class)
                        .exchange("http://inventory" + path, method, new HttpEntity<>(body), String.class)
                        .getBody();
            }
        },
        WEB_CLIENT {
            @Override
            String send(ApplicationContext application, HttpMethod method, String path, String body) {
                var request = application
                        .getBean(WebClient.Builder.class)
                        .build()
                        .method(method)
                        .uri("http://inventory" + path);
                return (body.isEmpty() ? request : request.bodyValue(body))
                        .retrieve()
                        .bodyToMono(String.class)
                        .block();
            }
        };

        abstract String send(ApplicationContext application, HttpMethod method, String path, String body);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Caller {

        private static final Duration TIMEOUT = Duration.ofSeconds(4);

        @Bean
        @LoadBalanced
        RestClient.Builder restClient() {
            return RestClient.builder().requestFactory(requestFactory());
        }

        @Bean
        @LoadBalanced
        @SuppressWarnings("removal")
        RestTemplate restTemplate() {
            return new RestTemplate(requestFactory());
        }

        @Bean
        @LoadBalanced
        WebClient.Builder webClient() {
            JdkClientHttpConnector connector = new JdkClientHttpConnector(client());
            connector.setReadTimeout(TIMEOUT);
            return WebClient.builder().clientConnector(connector);
        }

        private static JdkClientHttpRequestFactory requestFactory() {
            JdkClientHttpRequestFactory factory = new JdkClientHttpRequestFactory(client());
            factory.setReadTimeout(TIMEOUT);
            return factory;
        }

        private static HttpClient client() {
            return HttpClient.newBuilder()
                    .followRedirects(HttpClient.Redirect.NORMAL)
                    .build();
        }
    }
}
