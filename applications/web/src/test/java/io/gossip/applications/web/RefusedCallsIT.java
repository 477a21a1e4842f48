package io.gossip.applications.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.registry.ImportHttpServices;

/**
 * No call fails while one of two instances refuses connections. {@code RestClient}, {@code RestTemplate} and
 * {@code WebClient} are tested in the module of the auto-configuration.
 */
class RefusedCallsIT {

    /** Even, so that round robin sends exactly half of the calls to the refusing instance first. */
    private static final int CALLS = 8;

    private static Cluster cluster;
    private static Cluster.Inventory inventory;

    @BeforeAll
    static void start() throws Exception {
        cluster = new Cluster();
        inventory = cluster.startInventory().getBean(Cluster.Inventory.class);
        cluster.startUnreachableInventory();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void repeatsOnlyRefusedCalls(Caller caller) throws Exception {
        ConfigurableApplicationContext application = caller.start(cluster);
        Cluster.awaitInventories(application, 2);

        for (int call = 0; call < CALLS; call++) {
            assertThat(Cluster.get(application, "/stock/cups").body()).isEqualTo("42 cups");
            assertThat(Cluster.post(application, "/stock/cups", "7").body()).isEqualTo("7 cups");
            // An odd number of choices, so that both methods reach the refusing instance.
            assertThat(Cluster.get(application, "/stock/cups").body()).isEqualTo("42 cups");
        }
        inventory.failures();
        for (int call = 0; call < CALLS; call++) {
            assertThat(Cluster.post(application, "/stock/broken", "7").statusCode())
                    .isEqualTo(500);
            assertThat(inventory.failures()).isEqualTo(1);
        }
        for (int call = 0; call < 2; call++) {
            assertThat(Cluster.post(application, "/stock/silent", "7").statusCode())
                    .isGreaterThanOrEqualTo(500);
            assertThat(inventory.failures()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void canBeDisabled(Caller caller) throws Exception {
        ConfigurableApplicationContext application = caller.start(cluster, "gossip.loadbalancer.retry-refused=false");
        Cluster.awaitInventories(application, 2);

        int failed = 0;
        for (int call = 0; call < CALLS; call++) {
            failed += Cluster.post(application, "/stock/cups", "7").statusCode() >= 500 ? 1 : 0;
        }
        assertThat(failed).isEqualTo(CALLS / 2);
    }

    @ParameterizedTest
    @EnumSource
    void leavesNoObservationOpen(Caller caller) throws Exception {
        ConfigurableApplicationContext application = caller.start(cluster);
        Cluster.awaitInventories(application, 2);
        OpenObservations observations = new OpenObservations();
        application.getBean(ObservationRegistry.class).observationConfig().observationHandler(observations);

        for (int call = 0; call < CALLS; call++) {
            assertThat(Cluster.get(application, "/stock/cups").body()).isEqualTo("42 cups");
        }

        assertThat(observations.started).hasValueGreaterThanOrEqualTo(CALLS);
        await().untilAsserted(() -> assertThat(observations.open).isEmpty());
    }

    private static final class OpenObservations implements ObservationHandler<Observation.Context> {

        final AtomicInteger started = new AtomicInteger();
        final Set<Observation.Context> open = ConcurrentHashMap.newKeySet();

        @Override
        public boolean supportsContext(Observation.Context context) {
            return true;
        }

        @Override
        public void onStart(Observation.Context context) {
            started.incrementAndGet();
            open.add(context);
        }

        @Override
        public void onStop(Observation.Context context) {
            open.remove(context);
        }
    }

    enum Caller {
        FEIGN(
                FeignCaller.class,
                WebApplicationType.SERVLET,
                "spring.cloud.openfeign.client.config.default.read-timeout=1000"),
        HTTP_SERVICE(HttpServiceCaller.class, WebApplicationType.SERVLET, "spring.http.clients.read-timeout=1s"),
        GATEWAY_WEBFLUX(
                Gateway.class,
                WebApplicationType.REACTIVE,
                "spring.cloud.gateway.server.webflux.httpclient.response-timeout=1s",
                "spring.cloud.gateway.server.webflux.routes[0].id=inventory",
                "spring.cloud.gateway.server.webflux.routes[0].uri=lb://inventory",
                "spring.cloud.gateway.server.webflux.routes[0].predicates[0]=Path=/stock/**"),
        GATEWAY_WEBMVC(
                Gateway.class,
                WebApplicationType.SERVLET,
                "spring.http.clients.read-timeout=1s",
                "spring.cloud.gateway.server.webmvc.routes[0].id=inventory",
                "spring.cloud.gateway.server.webmvc.routes[0].uri=lb://inventory",
                "spring.cloud.gateway.server.webmvc.routes[0].predicates[0]=Path=/stock/**");

        private final Class<?> application;
        private final WebApplicationType type;

        @SuppressWarnings("ImmutableEnumChecker") // it is
        private final List<String> properties;

        Caller(Class<?> application, WebApplicationType type, String... properties) {
            this.application = application;
            this.type = type;
            this.properties = List.of(properties);
        }

        ConfigurableApplicationContext start(Cluster cluster, String... further) {
            return cluster.start(
                    application,
                    type,
                    Stream.concat(properties.stream(), Stream.of(further)).toArray(String[]::new));
        }
    }

    /** The client behind {@link StockController}, which forwards calls like a gateway. */
    interface Stock {

        String stock(String sku);

        String order(String sku, String order);
    }

    @FeignClient("inventory")
    interface FeignStock extends Stock {

        @Override
        @GetMapping("/stock/{sku}")
        String stock(@PathVariable("sku") String sku);

        @Override
        @PostMapping("/stock/{sku}")
        String order(@PathVariable("sku") String sku, @RequestBody String order);
    }

    interface HttpServiceStock extends Stock {

        @Override
        @GetExchange("/stock/{sku}")
        String stock(@PathVariable("sku") String sku);

        @Override
        @PostExchange("/stock/{sku}")
        String order(@PathVariable("sku") String sku, @RequestBody String order);
    }

    @RestController
    static class StockController {

        private final Stock inventory;

        StockController(Stock inventory) {
            this.inventory = inventory;
        }

        @GetMapping("/stock/{sku}")
        String stock(@PathVariable("sku") String sku) {
            return inventory.stock(sku);
        }

        @PostMapping("/stock/{sku}")
        String order(@PathVariable("sku") String sku, @RequestBody String order) {
            return inventory.order(sku, order);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableFeignClients(clients = FeignStock.class)
    @Import(StockController.class)
    static class FeignCaller {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @ImportHttpServices(group = "inventory", types = HttpServiceStock.class)
    @Import(StockController.class)
    static class HttpServiceCaller {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Gateway {}
}
