package io.gossip.applications.clients;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.support.WebClientHttpServiceGroupConfigurer;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.service.registry.HttpServiceGroup.ClientType;
import org.springframework.web.service.registry.ImportHttpServices;
import reactor.core.publisher.Mono;

/** An application with the reactive clients and the WebFlux gateway. Each adds a token behind the load balancer. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(exclude = TomcatReactiveWebServerAutoConfiguration.class)
@ImportHttpServices(group = "plain", types = HttpServiceSender.Orders.class, clientType = ClientType.WEB_CLIENT)
@ImportHttpServices(group = "sticky", types = HttpServiceSender.Orders.class, clientType = ClientType.WEB_CLIENT)
class ReactiveCaller {

    static final ExchangeFilterFunction ADD_TOKEN = (request, next) -> next.exchange(
            ClientRequest.from(request).header(Call.HEADER, Call.TOKEN).build());

    @Bean(defaultCandidate = false)
    @LoadBalanced
    WebClient.Builder balancedWebClient() {
        return WebClient.builder();
    }

    @Bean
    WebClientHttpServiceGroupConfigurer httpServiceToken() {
        return new WebClientHttpServiceGroupConfigurer() {
            @Override
            public void configureGroups(Groups<WebClient.Builder> groups) {
                groups.forEachClient((group, client) -> client.filter(ADD_TOKEN));
            }

            @Override
            public int getOrder() {
                return LOWEST_PRECEDENCE;
            }
        };
    }

    @Bean
    GlobalFilter gatewayToken() {
        return new GatewayToken();
    }

    private static final class GatewayToken implements GlobalFilter, Ordered {

        @Override
        public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
            return chain.filter(exchange.mutate()
                    .request(request -> request.headers(headers -> headers.add(Call.HEADER, Call.TOKEN)))
                    .build());
        }

        @Override
        public int getOrder() {
            return ReactiveLoadBalancerClientFilter.LOAD_BALANCER_CLIENT_FILTER_ORDER + 10;
        }
    }
}
