package io.gossip.spring.boot.registry;

import io.gossip.spring.boot.internal.ServedCalls;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.DisconnectedClientHelper;
import reactor.core.publisher.Mono;

/**
 * Records how the calls of a WebFlux application end. It reads the status when the response is committed, because
 * exceptions get theirs only after all filters.
 */
final class WebFluxOutcomes implements WebFilter, Ordered {

    /** Set on calls that a gateway passes on; their errors are those of other services. */
    private static final String ROUTED =
            "org.springframework.cloud.gateway.support.ServerWebExchangeUtils.gatewayRoute";

    private final ServedCalls calls;

    WebFluxOutcomes(ServedCalls calls) {
        this.calls = calls;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        RecordedExchange call = new RecordedExchange(exchange);
        exchange.getResponse().beforeCommit(call::committed);
        return chain.filter(exchange).doOnError(call::threw);
    }

    /** Before security and the application's filters, which may fail as well. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 10;
    }

    private final class RecordedExchange {

        private final ServerWebExchange exchange;
        private volatile boolean aborted;

        RecordedExchange(ServerWebExchange exchange) {
            this.exchange = exchange;
        }

        void threw(Throwable failure) {
            aborted = DisconnectedClientHelper.isClientDisconnectedException(failure);
        }

        Mono<Void> committed() {
            if (!aborted && exchange.getAttribute(ROUTED) == null) {
                HttpStatusCode status = exchange.getResponse().getStatusCode();
                HttpOutcomes.record(
                        calls,
                        status == null ? 200 : status.value(),
                        exchange.getAttribute(HandlerMapping.BEST_MATCHING_HANDLER_ATTRIBUTE));
            }
            return Mono.empty();
        }
    }
}
