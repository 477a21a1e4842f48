package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.internal.NonBlockingThreads;
import io.gossip.spring.boot.loadbalancer.CallFailure;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;
import reactor.util.retry.Retry;

/**
 * Repeats an idempotent call while its instances refuse connections and there is an untried one. Each client calls this
 * outside its load balancer, which therefore chooses an instance for every attempt and reports the result.
 *
 * <p>Other calls are never repeated, because no client proves that it has sent nothing. Clients retry and follow
 * redirects by themselves, and report only their last failure.
 *
 * <p>The load balancer looks up the {@link Attempts} of the current call here. Blocking clients call it on the thread
 * of the call, reactive clients within the Reactor context of the call.
 */
final class RefusedCalls {

    /** Not static, because each application context has its own. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Attempts> ofThread = new ThreadLocal<>();

    private final Connectivity connectivity;

    RefusedCalls(Connectivity connectivity) {
        this.connectivity = connectivity;
    }

    /** A blocking call through a load balancer. */
    @FunctionalInterface
    interface Call<T, E extends Exception> {
        T send() throws E;
    }

    <T, E extends Exception> T repeat(Attempts attempts, BooleanSupplier bodyIsIntact, Call<T, E> call) throws E {
        Attempts outer = ofThread.get();
        ofThread.set(attempts);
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
            if (outer == null) {
                ofThread.remove();
            } else {
                ofThread.set(outer);
            }
        }
    }

    <T> Mono<T> repeat(Attempts attempts, BooleanSupplier bodyIsIntact, Mono<T> call) {
        return call.retryWhen(Retry.from(failures ->
                        failures.concatMap(failed -> mayRepeat(attempts, bodyIsIntact, failed.failure())
                                .flatMap(allowed -> allowed ? Mono.just(failed) : Mono.error(failed.failure())))))
                .contextWrite(context -> context.put(Attempts.class, attempts));
    }

    /** Never fails, so that the caller gets the failure of its call. */
    private Mono<Boolean> mayRepeat(Attempts attempts, BooleanSupplier bodyIsIntact, Throwable failure) {
        return CallFailure.of(failure) == CallFailure.REFUSED && bodyIsIntact.getAsBoolean()
                ? attempts.lastIfRepeatable()
                        .flatMap(last -> await(connectivity.confirmRefusal(last)))
                        .filter(refused -> refused)
                        .doOnNext(refused -> attempts.repeat())
                        .defaultIfEmpty(false)
                        .onErrorReturn(false)
                : Mono.just(false);
    }

    /**
     * Waits for a connection test. The call stays on its thread if that may block, because later filters may read
     * thread-local values, such as the current user.
     */
    static <T> Mono<T> await(CompletableFuture<T> test) {
        return NonBlockingThreads.includeCurrent()
                ? Mono.fromFuture(test, true).publishOn(Schedulers.parallel())
                : Mono.just(test.join());
    }

    /** The attempts of the blocking call on this thread. */
    @Nullable
    Attempts ofThread() {
        return ofThread.get();
    }

    /** The attempts of the reactive call with this context. */
    static @Nullable Attempts of(ContextView context) {
        return context.getOrDefault(Attempts.class, null);
    }
}
