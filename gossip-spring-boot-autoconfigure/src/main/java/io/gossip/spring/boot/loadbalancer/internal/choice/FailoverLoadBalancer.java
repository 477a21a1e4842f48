package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Failover.Standing;
import io.gossip.spring.boot.loadbalancer.internal.Fallback;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import reactor.core.publisher.Mono;

/**
 * Hands each attempt of a call to the load balancer of a service or to that of its fallback, by the rule of {@link Failover}.
 * It repeats nothing: a call reaches the fallback after a refusal just as it would reach another instance.
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
final class FailoverLoadBalancer implements ReactorServiceInstanceLoadBalancer {

    private final RankingLoadBalancer own;
    private final RankingLoadBalancer other;
    private final Fallback fallback;
    private final Failover failover;

    FailoverLoadBalancer(RankingLoadBalancer own, RankingLoadBalancer other, Fallback fallback) {
        this.own = own;
        this.other = other;
        this.fallback = fallback;
        this.failover = fallback.failover();
    }

    @Override
    public Mono<Response<ServiceInstance>> choose(Request request) {
        Attempts attempts = Attempts.of(request);
        Set<InstanceAddress> refused = attempts == null ? Set.of() : attempts.refused();
        return own.offered(request)
                .flatMap(offered -> failsOver(offered, request, refused).flatMap(away -> {
                    RankingLoadBalancer first = away ? other : own;
                    return (away ? other.offered(request) : Mono.just(offered))
                            .flatMap(list -> first.choose(list, request, attempts, refusing -> {
                                Set<InstanceAddress> all = new HashSet<>(refused);
                                all.addAll(refusing);
                                return failsOver(offered, request, all)
                                        .filter(now -> !now.equals(away))
                                        .flatMap(now -> (away ? own : other).chooseTested(request, attempts));
                            }));
                }))
                .doOnNext(response -> record(response.getServer(), request, attempts));
    }

    /**
     * Looks at all instances of the service, and not just at those that its suppliers offer: they leave out other zones, and
     * the instance that has just answered with an error. Suppliers may also have instances that no registry lists.
     *
     * @param refused the instances that have refused this call or its test
     */
    private Mono<Boolean> failsOver(List<ServiceInstance> offered, Request request, Set<InstanceAddress> refused) {
        Predicate<ServiceInstance> unreachable =
                any -> own.rulesOut(any, request) || (!refused.isEmpty() && refused.contains(InstanceAddress.of(any)));
        Standing ofOffered = failover.standing(offered, unreachable);
        if (ofOffered == Standing.USABLE) {
            return Mono.just(false);
        }
        return Mono.zip(
                        fallback.ownInstances().get().next(),
                        fallback.instances().get().next(),
                        (here, there) -> {
                            Standing ofFallback = failover.standing(there, unreachable);
                            return ofFallback.isBetterThan(ofOffered)
                                    && ofFallback.isBetterThan(failover.standing(here, unreachable));
                        })
                .onErrorReturn(false);
    }

    private void record(@Nullable ServiceInstance chosen, Request request, @Nullable Attempts attempts) {
        if (chosen == null) {
            return;
        }
        boolean away = fallback.has(chosen);
        failover.chose(away);
        if (away) {
            failover.countCall();
        }
        if (attempts != null) {
            attempts.orUntried((away ? own : other).hasUntried(request, attempts));
        }
    }
}
