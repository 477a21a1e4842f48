package io.gossip.spring.boot.grpc;

import static java.util.function.Predicate.not;

import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Failover.Standing;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;

/** Decides whether one channel gets the addresses of the fallback, so that it fails over with any load balancing policy. Thread-safe. */
final class ChannelFailover {

    private final Failover failover;
    private final ChannelReach reach;
    private volatile boolean settled;

    ChannelFailover(Failover failover, ChannelReach reach) {
        this.failover = failover;
        this.reach = reach;
    }

    Failover failover() {
        return failover;
    }

    /** Whether the service had a usable instance at the last decision. */
    boolean isSettled() {
        return settled;
    }

    /** May block for the tests. */
    boolean failsOver(List<ServiceInstance> own, Supplier<List<ServiceInstance>> fallback) {
        List<ServiceInstance> usable =
                own.stream().filter(not(failover::isDoubtful)).toList();
        Standing here = reach.knowsAny(usable, result -> result != Result.REFUSED)
                ? Standing.USABLE
                : failover.standing(own, reach::refuses);
        settled = here == Standing.USABLE;
        return switch (here) {
            case USABLE -> false;
            case DOUBTFUL -> failover.accepts(fallback.get(), reach::test).join();
            case UNREACHABLE -> !fallback.get().isEmpty();
        };
    }
}
