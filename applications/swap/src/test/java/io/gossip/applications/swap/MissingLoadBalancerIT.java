package io.gossip.applications.swap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientHttpServiceGroupConfigurer;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.registry.ImportHttpServices;

/** Eureka's and Consul's starters bring the load balancer. An application that has lost it with them is told so. */
@ExtendWith(OutputCaptureExtension.class)
class MissingLoadBalancerIT {

    private static final String STARTER = "org.springframework.cloud:spring-cloud-starter-loadbalancer";

    private static final List<String> NO_SERVER =
            List.of("spring.main.web-application-type=none", "spring.cloud.gateway.server.webflux.enabled=false");
    private static final List<String> REACTIVE_GATEWAY = List.of(
            "spring.main.web-application-type=reactive",
            "spring.cloud.gateway.server.webmvc.enabled=false",
            "spring.autoconfigure.exclude=org.springframework.cloud.gateway.server.mvc.filter.FilterAutoConfiguration");
    private static final List<String> SERVLET_GATEWAY = List.of("spring.cloud.gateway.server.webflux.enabled=false");

    @EnableAutoConfiguration
    static class Plain {}

    @EnableAutoConfiguration
    static class RoutesInCode {

        @Bean
        RouteLocator routes(RouteLocatorBuilder routes) {
            return routes.routes()
                    .route("stock", route -> route.path("/stock").uri("lb://stock"))
                    .route("sockets", route -> route.path("/sockets").uri("lb:ws://stock"))
                    .route("fixed", route -> route.path("/fixed").uri("http://localhost:1"))
                    .build();
        }
    }

    @EnableAutoConfiguration
    @EnableFeignClients(clients = {Stock.class, WithUrl.class, WithConfiguredUrl.class})
    static class Clients {

        @Bean(defaultCandidate = false)
        @LoadBalanced
        RestClient.Builder balanced() {
            return RestClient.builder();
        }

        @Bean
        Controller controller() {
            return new Controller();
        }
    }

    @EnableAutoConfiguration
    @EnableFeignClients(clients = Stock.class)
    static class NeedsFeign {

        @Bean
        Runnable caller(Stock stock) {
            return stock::count;
        }
    }

    @EnableAutoConfiguration
    static class NeedsTheBalancer {

        @Bean
        Runnable caller(LoadBalancerClient balancer) {
            return () -> balancer.choose("stock");
        }
    }

    @EnableAutoConfiguration
    @ImportHttpServices(group = "stock", types = RelativeService.class)
    @ImportHttpServices(group = "withBaseUrl", types = RelativeService.class)
    @ImportHttpServices(
            group = "absolute",
            types = {AbsoluteService.class, AnyHostService.class})
    static class Groups {}

    static class GroupsInCode {

        @Bean
        RestClientHttpServiceGroupConfigurer baseUrls() {
            return groups -> groups.forEachClient((group, client) -> client.baseUrl("http://localhost:1"));
        }
    }

    @Import({Groups.class, GroupsInCode.class})
    static class ConfiguredGroups {}

    interface RelativeService {

        @GetExchange("/")
        String count();
    }

    @HttpExchange("http://localhost:1")
    interface AbsoluteService extends RelativeService {}

    interface AnyHostService {

        @GetExchange
        String count(URI where);

        @GetExchange("http://localhost:1/")
        String count();
    }

    @FeignClient("stock")
    interface Stock {

        @GetMapping("/")
        String count();
    }

    @FeignClient(name = "fixed", url = "http://localhost:1")
    interface WithUrl {}

    @FeignClient("served")
    interface Served {}

    static final class Controller implements Served {}

    @FeignClient("configured")
    interface WithConfiguredUrl {}

    @Test
    void aGatewayIsWarnedOnceOfARouteInItsProperties(CapturedOutput output) {
        String route = "spring.cloud.gateway.server.webflux.routes[0].";

        run(
                Plain.class,
                REACTIVE_GATEWAY,
                route + "id=a",
                route + "uri=${STOCK_URL:lb://stock}",
                route + "predicates[0]=Path=/**");

        assertThat(warnings(output)).singleElement().asString().contains(route + "uri");
    }

    @Test
    void aLazyGatewayIsWarnedOfRoutesInItsCode(CapturedOutput output) {
        run(RoutesInCode.class, REACTIVE_GATEWAY, "spring.main.lazy-initialization=true");

        assertThat(warnings(output))
                .singleElement()
                .asString()
                .contains("the route 'stock'", "the route 'sockets'")
                .doesNotContain("fixed");
    }

    @Test
    void aGatewayIsWarnedOfItsDiscoveryLocatorBeforeThereIsAService(CapturedOutput output) {
        String locator = "spring.cloud.gateway.server.webflux.discovery.locator.enabled";

        run(Plain.class, REACTIVE_GATEWAY, locator + "=true");

        assertThat(warnings(output)).singleElement().asString().contains(locator);
    }

    @Test
    void aGatewayWithFixedAddressesHearsNothing(CapturedOutput output) {
        String route = "spring.cloud.gateway.server.webflux.routes[0].";

        run(
                Plain.class,
                REACTIVE_GATEWAY,
                route + "id=a",
                route + "uri=http://localhost:1",
                route + "predicates[0]=Path=/**");

        assertThat(output).doesNotContain(STARTER);
    }

    @Test
    void aStartThatFailsOverARouteOfAServletGatewaySaysWhatToAdd(CapturedOutput output) {
        String route = "spring.cloud.gateway.server.webmvc.routes[0].";

        assertThatThrownBy(() -> run(
                Plain.class,
                SERVLET_GATEWAY,
                route + "id=a",
                route + "uri=lb://stock",
                route + "predicates[0]=Path=/**"));

        assertThat(output.getAll()).containsSubsequence("APPLICATION FAILED TO START", STARTER);
    }

    @Test
    void aServletGatewayWhoseRoutesCannotBeReadGetsAHintButNoWarning(CapturedOutput output) {
        run(Plain.class, SERVLET_GATEWAY);

        assertThat(output).contains(STARTER);
        assertThat(warnings(output)).isEmpty();
    }

    @Test
    void clientsThatCallServicesByNameAreListed(CapturedOutput output) {
        run(Clients.class, NO_SERVER, "spring.cloud.openfeign.client.config.configured.url=http://localhost:1");

        assertThat(warnings(output))
                .singleElement()
                .asString()
                .contains("the @LoadBalanced bean 'balanced'", "the Feign client 'stock'")
                .doesNotContain("fixed", "configured", "served");
    }

    @Test
    void httpServiceGroupsWithoutAHostAreListed(CapturedOutput output) {
        run(Groups.class, NO_SERVER, "spring.http.serviceclient.withBaseUrl.base-url=http://localhost:1");

        assertThat(warnings(output))
                .singleElement()
                .asString()
                .contains("the HTTP service group 'stock'")
                .doesNotContain("withBaseUrl", "absolute");
    }

    @Test
    void httpServiceGroupsThatMayGetTheirHostInCodeGetAHintButNoWarning(CapturedOutput output) {
        run(ConfiguredGroups.class, NO_SERVER);

        assertThat(output).contains("the HTTP service group 'stock'");
        assertThat(warnings(output)).isEmpty();
    }

    @Test
    void aStartThatFailsOverFeignSaysWhatToAdd(CapturedOutput output) {
        assertThatThrownBy(
                () -> run(NeedsFeign.class, NO_SERVER, "spring.cloud.openfeign.httpclient.hc5.enabled=false"));

        assertThat(output.getAll()).containsSubsequence("APPLICATION FAILED TO START", STARTER);
    }

    @Test
    void aStartThatFailsOverAMissingBeanSaysWhatToAdd(CapturedOutput output) {
        assertThatThrownBy(() -> run(NeedsTheBalancer.class, NO_SERVER));

        assertThat(output.getAll()).containsSubsequence("APPLICATION FAILED TO START", "LoadBalancerClient", STARTER);
    }

    private static List<String> warnings(CapturedOutput output) {
        return output.getAll()
                .lines()
                .filter(line -> line.contains("WARN") && line.contains(STARTER))
                .toList();
    }

    private static void run(Class<?> application, List<String> kind, String... properties) {
        List<String> common = List.of("server.port=0", "gossip.bind-port=0", "gossip.registration.enabled=false");
        String[] arguments = Stream.of(common, kind, List.of(properties))
                .flatMap(List::stream)
                .map(property -> "--" + property)
                .toArray(String[]::new);
        SpringApplication.run(application, arguments).close();
    }
}
