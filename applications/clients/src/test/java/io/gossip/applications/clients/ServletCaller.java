package io.gossip.applications.clients;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.gateway.server.mvc.config.GatewayMvcProperties;
import org.springframework.cloud.gateway.server.mvc.filter.HttpHeadersFilter;
import org.springframework.cloud.gateway.server.mvc.filter.LoadBalancerFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayRouterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange;
import org.springframework.cloud.gateway.server.mvc.handler.RestClientProxyExchange;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.client.support.RestClientHttpServiceGroupConfigurer;
import org.springframework.web.service.registry.ImportHttpServices;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

/** An application with the blocking clients and the WebMVC gateway. Each adds a token behind the load balancer. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@ImportHttpServices(group = "plain", types = HttpServiceSender.Orders.class)
@ImportHttpServices(group = "sticky", types = HttpServiceSender.Orders.class)
class ServletCaller {

    static final ClientHttpRequestInterceptor ADD_TOKEN = (request, body, execution) -> {
        request.getHeaders().add(Call.HEADER, Call.TOKEN);
        return execution.execute(request, body);
    };

    @Bean(defaultCandidate = false)
    @LoadBalanced
    RestClient.Builder balancedRestClient() {
        return RestClient.builder();
    }

    @Bean
    @LoadBalanced
    @SuppressWarnings("removal") // Applications still use it.
    RestTemplate balancedRestTemplate() {
        return new RestTemplate();
    }

    @Bean
    RestClientHttpServiceGroupConfigurer httpServiceToken() {
        return new RestClientHttpServiceGroupConfigurer() {
            @Override
            public void configureGroups(Groups<RestClient.Builder> groups) {
                groups.forEachClient((group, client) -> client.requestInterceptor(ADD_TOKEN));
            }

            @Override
            public int getOrder() {
                return LOWEST_PRECEDENCE;
            }
        };
    }

    @Bean
    LoadBalancerFeignRequestTransformer feignToken() {
        return (request, instance) -> {
            Map<String, Collection<String>> headers = new HashMap<>(request.headers());
            List<String> tokens = new ArrayList<>(headers.getOrDefault(Call.HEADER, List.of()));
            tokens.add(Call.TOKEN);
            headers.put(Call.HEADER, tokens);
            return feign.Request.create(
                    request.httpMethod(),
                    request.url(),
                    headers,
                    request.body(),
                    request.charset(),
                    request.requestTemplate());
        };
    }

    @Bean
    HttpHeadersFilter.RequestHttpHeadersFilter gatewayToken() {
        return (headers, request) -> {
            HttpHeaders changed = HttpHeaders.copyOf(headers);
            changed.add(Call.HEADER, Call.TOKEN);
            return changed;
        };
    }

    /** A route in Java code, to a service without instances. */
    @Bean
    RouterFunction<ServerResponse> missingService() {
        return GatewayRouterFunctions.route("missing")
                .GET("/missing/**", HandlerFunctions.http())
                .filter(LoadBalancerFilterFunctions.lb("missing"))
                .build();
    }

    /** Lets one gateway stand for five: it sends {@code /plain/JETTY/orders/7} with Jetty's client. */
    @Bean
    ProxyExchange gatewayClient(GatewayMvcProperties properties) {
        Map<Library, ClientHttpRequestFactory> factories = new ConcurrentHashMap<>();
        ClientHttpRequestFactory byPath = (uri, method) -> factories
                .computeIfAbsent(Library.valueOf(uri.getPath().split("/", -1)[2]), Library::requestFactory)
                .createRequest(uri, method);
        return new RestClientProxyExchange(
                RestClient.builder().requestFactory(byPath).build(), properties);
    }
}
