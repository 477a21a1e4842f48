package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * What a {@link SupplierChain} answers for one attempt of a call. The chain is asked once, on the thread of the caller, because a
 * supplier may restrict the call by a thread-local value such as the tenant. Each further look subscribes to that answer again, so
 * it keeps the restriction on any thread.
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
record Lookup(Request request, Flux<List<ServiceInstance>> lists) {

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
        return best.stream().allMatch(ranking::avoids)
                ? ranked(ranking).map(others -> better(best, others, ranking))
                : Mono.just(best);
    }

    private static List<ServiceInstance> better(
            List<ServiceInstance> offered, List<ServiceInstance> others, Ranking ranking) {
        List<ServiceInstance> best =
                ranking.best(Stream.concat(offered.stream(), others.stream()).toList());
        // A preference gives way only to instances that are better.
        return best.stream().anyMatch(offered::contains) ? offered : best;
    }
}
