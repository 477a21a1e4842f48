package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.spring.boot.internal.NonBlockingThreads;
import io.gossip.spring.boot.internal.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The instances that one call has been sent to. Attempts by the application's own retry are counted as well, so that
 * both together stay within the limit.
 *
 * <p>Used by one thread at a time.
 */
public final class Attempts {

    /** The attribute of a request that has its attempts. */
    public static final String ATTRIBUTE = Attempts.class.getName();

    private static final int MAX_ATTEMPTS = 4;

    /** RFC 9110, section 9.2.2. */
    private static final Set<String> IDEMPOTENT = Set.of("GET", "HEAD", "OPTIONS", "TRACE", "PUT", "DELETE");

    private static final ThreadLocal<@Nullable Attempts> OF_THREAD = new ThreadLocal<>();

    private record Open(BalancedService service, Request<?> request, boolean answered) {}

    private final boolean idempotent;
    private final boolean mayChangeThread;
    private final Set<InstanceAddress> tried = new HashSet<>();
    private final List<ServiceInstance> instances = new ArrayList<>(1);
    private Mono<Boolean> hasUntried = Mono.just(false);
    private boolean repeated;
    private @Nullable Failover failover;
    private volatile @Nullable Open open;

    /** @param method the HTTP method of the call */
    public Attempts(String method) {
        this(method, false);
    }

    private Attempts(String method, boolean mayChangeThread) {
        this.idempotent = isIdempotent(method);
        this.mayChangeThread = mayChangeThread;
    }

    public static boolean isIdempotent(String method) {
        return IDEMPOTENT.contains(method);
    }

    /** For the WebFlux gateway, whose filters find all that belongs to a call in its exchange. */
    public static Attempts onAnyThread(String method) {
        return new Attempts(method, true);
    }

    /** Those of the blocking call on this thread. */
    public static @Nullable Attempts ofThread() {
        return OF_THREAD.get();
    }

    public static void setOfThread(@Nullable Attempts attempts) {
        OF_THREAD.set(attempts);
    }

    /** Those of a request that Spring Cloud reports; null if its client is not one of those that repeat calls. */
    public static @Nullable Attempts of(@Nullable Request<?> request) {
        RequestData call = dataOf(request);
        return call != null
                        && call.getAttributes() != null
                        && call.getAttributes().get(ATTRIBUTE) instanceof Attempts attempts
                ? attempts
                : ofThread();
    }

    /**
     * Waits for a connection test. The call stays on its thread if that may block, because later filters may read
     * thread-local values, such as the current user.
     */
    public static <T> Mono<T> await(CompletableFuture<T> test) {
        return NonBlockingThreads.includeCurrent()
                ? Mono.fromFuture(test, true).publishOn(Schedulers.parallel())
                : Mono.just(test.join());
    }

    /** Whether the first attempt may go on in another thread, where later filters see other thread-local values. */
    public boolean mayChangeThread() {
        return mayChangeThread;
    }

    /**
     * Records an attempt.
     *
     * @param hasUntried finds out, on each subscription, whether an instance is left for another attempt
     */
    public void add(ServiceInstance instance, Mono<Boolean> hasUntried) {
        instances.add(instance);
        repeated = false;
        failover = null;
        tried.add(InstanceAddress.of(instance));
        this.hasUntried = hasUntried;
    }

    /**
     * Records that the last attempt was one at a service with a fallback.
     *
     * @param hasOthers finds out whether the side that was not chosen has an instance for another attempt
     */
    public void chosenBy(Failover failover, Mono<Boolean> hasOthers) {
        this.failover = failover;
        hasUntried = hasUntried.filter(has -> has).switchIfEmpty(hasOthers);
    }

    /** The instance of the last attempt, unless that went to another service, as before a gateway forwards a call. */
    public @Nullable ServiceInstance lastOf(Failover failover) {
        return failover.equals(this.failover) ? last() : null;
    }

    /** Notes that the next attempt follows a refused connection, and is no retry of the application. */
    public void repeat() {
        repeated = true;
    }

    /** The instance of each attempt. */
    public List<ServiceInstance> instances() {
        return instances;
    }

    public boolean isRepeated() {
        return repeated;
    }

    public Set<InstanceAddress> tried() {
        return tried;
    }

    public @Nullable ServiceInstance last() {
        return instances.isEmpty() ? null : instances.get(instances.size() - 1);
    }

    /** The instance of the last attempt, if the call may be sent again and another instance is left; else empty. */
    public Mono<ServiceInstance> lastIfRepeatable() {
        return idempotent && instances.size() < MAX_ATTEMPTS
                ? Mono.justOrEmpty(last()).filterWhen(instance -> hasUntried)
                : Mono.empty();
    }

    /** Notes the attempt that begins, so that {@link #end} can report what Spring Cloud does not see. */
    public void begin(BalancedService service, Request<?> request) {
        Open attempt = open;
        // An interceptor may call another service on this thread.
        if (attempt == null
                || attempt.service.name().called().equals(service.name().called())) {
            open = new Open(service, request, false);
        }
    }

    /**
     * Notes that Spring Cloud has completed an attempt, and returns whether {@link #end} will report it.
     *
     * @param hasBody whether the attempt has succeeded so far, but its answer can still break off
     */
    @SuppressWarnings("ReferenceEquality") // equal requests are different calls
    public boolean awaitBody(Request<?> request, boolean hasBody) {
        Open attempt = open;
        if (attempt == null || attempt.request != request) {
            return false;
        }
        open = hasBody ? new Open(attempt.service, request, true) : null;
        return hasBody;
    }

    /** Reports that the client no longer waits for the answer. Operators also cancel once they have it, and then read its body. */
    public void cancelled() {
        if (!awaitsBody()) {
            end(Outcome.ABANDONED);
        }
    }

    public boolean awaitsBody() {
        Open attempt = open;
        return attempt != null && attempt.answered;
    }

    /**
     * Reports how the last attempt has ended, unless that is known. An attempt without an answer has not succeeded, whatever a circuit
     * breaker has given the client in its place.
     */
    public void end(Outcome outcome) {
        Open attempt = open;
        if (attempt != null) {
            open = null;
            attempt.service.ended(
                    attempt.request, outcome == Outcome.SUCCEEDED && !attempt.answered ? Outcome.ABANDONED : outcome);
        }
    }

    /** The method, address and headers of a call; null if it has none, as with {@code LoadBalancerClient.choose}. */
    public static @Nullable RequestData dataOf(@Nullable Request<?> request) {
        return request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
    }
}
