package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.loadbalancer.CallFailure;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import java.util.function.BooleanSupplier;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Repeats an idempotent call while its instances refuse connections and there is an untried one. Each client calls this
 * outside its load balancer, which therefore chooses an instance for every attempt and reports the result.
 *
 * <p>Other calls are never repeated, because no client proves that it has sent nothing. Clients retry and follow
 * redirects by themselves, and report only their last failure.
 *
 * <p>The load balancer finds the {@link Attempts} of a blocking call on its thread, and those of a reactive one among the
 * attributes of its request.
 *
 * <p>Suppose that an instance books a payment and dies before it answers. The client tries again, is refused, and
 * reports a refused connection, although the payment is booked. Some clients also repeat a {@code POST} on the same
 * instance by themselves, which this class cannot prevent: OkHttp and {@code HttpURLConnection} when a connection
 * breaks, and Apache HttpClient after the status 503 or 429.
 */
final class RefusedCalls {

    private final Connectivity connectivity;
    private final boolean enabled;

    /** @param enabled false if the property was switched off after the processing ahead of time had kept the beans */
    RefusedCalls(Connectivity connectivity, boolean enabled) {
        this.connectivity = connectivity;
        this.enabled = enabled;
    }

    boolean isEnabled() {
        return enabled;
    }

    /** A blocking call through a load balancer. */
    @FunctionalInterface
    interface BlockingCall<T, E extends Exception> {
        T send() throws E;
    }

    <T, E extends Exception> T repeat(Attempts attempts, BooleanSupplier bodyIsIntact, BlockingCall<T, E> call)
            throws E {
        Attempts outer = Attempts.ofThread();
        Attempts.setOfThread(attempts);
        try {
            while (true) {
                try {
                    return call.send();
                } catch (Exception failure) {
                    if (!Boolean.TRUE.equals(
                            mayRepeat(attempts, bodyIsIntact, failure).block())) {
                        throw failure;
                    }
                }
            }
        } finally {
            Attempts.setOfThread(outer);
        }
    }

    <T> Mono<T> repeat(Attempts attempts, BooleanSupplier bodyIsIntact, Mono<T> call) {
        return call.retryWhen(Retry.from(failures ->
                failures.concatMap(failed -> mayRepeat(attempts, bodyIsIntact, failed.failure())
                        .flatMap(allowed -> allowed ? Mono.just(failed) : Mono.error(failed.failure())))));
    }

    /** Never fails, so that the caller gets the failure of its call. */
    private Mono<Boolean> mayRepeat(Attempts attempts, BooleanSupplier bodyIsIntact, Throwable failure) {
        return enabled && CallFailure.of(failure) == CallFailure.REFUSED && bodyIsIntact.getAsBoolean()
                ? attempts.lastIfRepeatable()
                        .flatMap(last -> Attempts.await(connectivity.confirmRefusal(last)))
                        .filter(refused -> refused)
                        .doOnNext(refused -> attempts.repeat())
                        .defaultIfEmpty(false)
                        .onErrorReturn(false)
                : Mono.just(false);
    }
}
