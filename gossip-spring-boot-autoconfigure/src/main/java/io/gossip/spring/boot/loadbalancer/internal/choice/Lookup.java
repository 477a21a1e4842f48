package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.internal.NonBlockingThreads;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * What a {@link SupplierChain} answers for one attempt of a call. The chain is asked once, on the thread of the caller, because a
 * supplier may restrict the call by a thread-local value such as the tenant. Each further look subscribes to that answer again, so
 * it keeps the restriction on any thread.
 *
 * @param attempts null if the client is not one of those that repeat calls
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
record Lookup(Request request, @Nullable Attempts attempts, Flux<List<ServiceInstance>> lists) {

    Lookup(Request request, Flux<List<ServiceInstance>> lists) {
        this(request, Attempts.of(request), lists);
    }

    /** The instances that the call has been sent to. */
    Set<InstanceAddress> tried() {
        return attempts == null ? Set.of() : attempts.tried();
    }

    /** On an event loop, waiting for a test moves the call to another thread. */
    boolean canWait() {
        return !NonBlockingThreads.includeCurrent() || (attempts != null && attempts.mayChangeThread());
    }

    /** The instances that the chain offers. */
    Mono<List<ServiceInstance>> offered() {
        return lists.next();
    }

    /** The instances that the chain offers if its preferences see only those that rank best. */
    Mono<List<ServiceInstance>> ranked(Ranking ranking) {
        return offered()
                .defaultIfEmpty(List.of())
                .contextWrite(context -> context.put(Ranking.class, ranking))
                .onErrorReturn(List.of());
    }

    /** The instances that the chain allows and that rank best; not empty if some were offered. */
    Mono<List<ServiceInstance>> best(List<ServiceInstance> offered, Ranking ranking) {
        List<ServiceInstance> best = ranking.best(offered);
        if (!best.stream().allMatch(ranking::avoids)) {
            return Mono.just(best);
        }
        return ranked(ranking).map(others -> {
            List<ServiceInstance> ofBoth =
                    ranking.best(Stream.concat(best.stream(), others.stream()).toList());
            // A preference gives way only to instances that are better.
            return ofBoth.stream().anyMatch(best::contains) ? best : ofBoth;
        });
    }
}
