package io.gossip.spring.boot.loadbalancer.retry;

import jakarta.annotation.Priority;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import reactor.core.publisher.Mono;

/**
 * Repeats refused calls of {@code WebClient}. Wraps Spring Cloud's load balancing filter.
 *
 * <p>A call is not repeated once the connector has asked for its body, because the source of the body may deliver it
 * only once. Reactor Netty asks after it has connected, other connectors do so before.
 */
@Priority(0)
final class RetryExchangeFilter implements LoadBalancedExchangeFilterFunction {

    private final RefusedCalls calls;
    private final SingletonSupplier<LoadBalancedExchangeFilterFunction> balancer;

    RetryExchangeFilter(RefusedCalls calls, ObjectProvider<LoadBalancedExchangeFilterFunction> filters) {
        this.calls = calls;
        this.balancer = SingletonSupplier.of(() -> filters.stream()
                .filter(filter -> filter != this)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No load balancer is available")));
    }

    @Override
    public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
        return Mono.defer(() -> {
            AtomicBoolean asked = new AtomicBoolean();
            return calls.repeat(
                    new Attempts(request.method().name()),
                    () -> !asked.get(),
                    balancer.obtain().filter(watchBody(request, asked), next));
        });
    }

    @SuppressWarnings("ReferenceEquality") // all requests without a body share one inserter
    private static ClientRequest watchBody(ClientRequest request, AtomicBoolean asked) {
        return request.body() == BodyInserters.empty()
                ? request
                : ClientRequest.from(request)
                        .body((message, context) -> {
                            asked.set(true);
                            return request.body().insert(message, context);
                        })
                        .build();
    }
}
