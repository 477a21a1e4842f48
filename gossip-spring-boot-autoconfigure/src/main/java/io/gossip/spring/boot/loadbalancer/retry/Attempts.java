package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.loadbalancer.internal.Address;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import reactor.core.publisher.Mono;

/**
 * The instances that one call has been sent to. Attempts by the application's own retry are counted as well, so that
 * both together stay within the limit.
 *
 * <p>Used by one thread at a time.
 */
final class Attempts {

    private static final int MAXIMUM = 4;

    /** RFC 9110, section 9.2.2. */
    private static final Set<String> IDEMPOTENT = Set.of("GET", "HEAD", "OPTIONS", "TRACE", "PUT", "DELETE");

    private final boolean idempotent;
    private final boolean mayChangeThread;
    private final Set<Address> tried = new HashSet<>();
    private @Nullable ServiceInstance last;
    private Mono<Boolean> hasUntried = Mono.just(false);
    private int count;
    private boolean repeated;

    /** @param method the HTTP method of the call */
    Attempts(String method) {
        this(method, false);
    }

    private Attempts(String method, boolean mayChangeThread) {
        this.idempotent = isIdempotent(method);
        this.mayChangeThread = mayChangeThread;
    }

    static boolean isIdempotent(String method) {
        return IDEMPOTENT.contains(method);
    }

    /** For the WebFlux gateway, whose filters find all that belongs to a call in its exchange. */
    static Attempts onAnyThread(String method) {
        return new Attempts(method, true);
    }

    /** Whether the first attempt may go on in another thread, where later filters see other thread-local values. */
    boolean mayChangeThread() {
        return mayChangeThread;
    }

    /**
     * Records an attempt.
     *
     * @param instance the instance that the call is sent to
     * @param hasUntried finds out, on each subscription, whether an instance is left for another attempt
     */
    void add(ServiceInstance instance, Mono<Boolean> hasUntried) {
        count++;
        repeated = false;
        last = instance;
        tried.add(Address.of(instance));
        this.hasUntried = hasUntried;
    }

    /** Notes that the next attempt is made by {@link RefusedCalls}, and not by a retry of the application. */
    void repeat() {
        repeated = true;
    }

    boolean isRepeated() {
        return repeated;
    }

    Set<Address> tried() {
        return tried;
    }

    /** The instance of the last attempt, if the call may be sent again and another instance is left; else empty. */
    Mono<ServiceInstance> lastIfRepeatable() {
        return idempotent && count < MAXIMUM ? Mono.justOrEmpty(last).filterWhen(instance -> hasUntried) : Mono.empty();
    }
}
