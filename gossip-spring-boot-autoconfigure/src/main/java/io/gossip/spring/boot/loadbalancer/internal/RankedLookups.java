package io.gossip.spring.boot.loadbalancer.internal;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Carries a {@link Ranking} through a chain of suppliers. Apart from it, because gRPC clients may lack Reactor. */
public final class RankedLookups {

    private RankedLookups() {}

    /**
     * Makes a ranking known to the suppliers that a look-up passes.
     *
     * @param ranking the ranking of the call
     * @param lookup asks a chain of suppliers
     * @return the same look-up; its suppliers find the ranking by {@link #rankingIn}
     */
    public static Mono<List<ServiceInstance>> with(Ranking ranking, Mono<List<ServiceInstance>> lookup) {
        return lookup.contextWrite(context -> context.put(Ranking.class, ranking));
    }

    /**
     * Hides the ranking of an outer look-up.
     *
     * @param lookup asks a chain of suppliers
     * @return the same look-up; its suppliers answer as usual
     */
    public static Mono<List<ServiceInstance>> withoutRanking(Mono<List<ServiceInstance>> lookup) {
        return lookup.contextWrite(context -> context.delete(Ranking.class));
    }

    /**
     * The ranking of a look-up.
     *
     * @param context the context of the look-up
     * @return null if there is none
     */
    public static @Nullable Ranking rankingIn(ContextView context) {
        return context.getOrDefault(Ranking.class, null);
    }
}
