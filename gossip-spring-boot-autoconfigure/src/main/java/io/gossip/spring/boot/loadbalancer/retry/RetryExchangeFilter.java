package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import jakarta.annotation.Priority;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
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

    /** A reader that has seen enough cancels right after some data. One that cancels this much later has given up. */
    private static final long STALLED = Duration.ofMillis(50).toNanos();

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
            Attempts attempts = new Attempts(request.method().name());
            return calls.repeat(
                            attempts,
                            () -> !asked.get(),
                            balancer.obtain().filter(watch(request, attempts, asked), next))
                    .map(response -> attempts.awaitsBody() ? watch(response, attempts) : response)
                    .doOnCancel(attempts::cancelled);
        });
    }

    @SuppressWarnings("ReferenceEquality") // all requests without a body share one inserter
    private static ClientRequest watch(ClientRequest request, Attempts attempts, AtomicBoolean asked) {
        ClientRequest.Builder watched = ClientRequest.from(request).attribute(Attempts.ATTRIBUTE, attempts);
        if (request.body() != BodyInserters.empty()) {
            watched.body((message, context) -> {
                asked.set(true);
                return request.body().insert(message, context);
            });
        }
        return watched.build();
    }

    /** A copy of a response would lose what a filter of the application has overridden. */
    private static ClientResponse watch(ClientResponse response, Attempts attempts) {
        if (!response.getClass().getSimpleName().equals("DefaultClientResponse")) {
            attempts.end(Outcome.SUCCEEDED);
            return response;
        }
        AtomicLong lastData = new AtomicLong();
        return response.mutate()
                .body(body -> body.doFirst(() -> lastData.set(System.nanoTime()))
                        .doOnNext(data -> lastData.set(System.nanoTime()))
                        .doOnError(broken -> attempts.end(Outcome.FAILED))
                        .doOnComplete(() -> attempts.end(Outcome.SUCCEEDED))
                        .doOnCancel(() -> attempts.end(
                                System.nanoTime() - lastData.get() > STALLED ? Outcome.ABANDONED : Outcome.SUCCEEDED)))
                .build();
    }
}
