package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.spring.boot.discovery.PreferredInstances;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Decides which instances an attempt of a call may go to. It leaves out these, the worst first, but only while others
 * remain:
 *
 * <ol>
 *   <li>those that the call has been sent to,
 *   <li>those that refuse connections or whose process has ended,
 *   <li>those that the cluster suspects. This is the weakest evidence, so a first attempt uses them if they are the
 *       {@linkplain PreferredInstances majority}.
 * </ol>
 */
public final class Ranking {

    private final Predicate<ServiceInstance> refusing;
    private final Predicate<ServiceInstance> suspected;
    private final Set<Address> tried;

    /**
     * Creates the ranking for first attempts.
     *
     * @param refusing matches instances that refuse connections or whose process has ended
     * @param suspected matches instances that the cluster suspects
     */
    public Ranking(Predicate<ServiceInstance> refusing, Predicate<ServiceInstance> suspected) {
        this(refusing, suspected, Set.of());
    }

    private Ranking(Predicate<ServiceInstance> refusing, Predicate<ServiceInstance> suspected, Set<Address> tried) {
        this.refusing = refusing;
        this.suspected = suspected;
        this.tried = tried;
    }

    /**
     * The ranking for the next attempt of a call.
     *
     * @param tried the instances that the call has been sent to
     * @return an immutable ranking
     */
    public Ranking after(Set<Address> tried) {
        return tried.isEmpty() ? this : new Ranking(refusing, suspected, Set.copyOf(tried));
    }

    /**
     * Selects the best instances. Allocates nothing if none is left out.
     *
     * @param all the instances to select from
     * @return empty only if {@code all} is
     */
    public List<ServiceInstance> best(List<ServiceInstance> all) {
        return tried.isEmpty()
                ? PreferredInstances.of(without(refusing, all), suspected)
                : without(suspected, without(refusing, without(this::hasTried, all)));
    }

    /**
     * Whether anything speaks against an instance.
     *
     * @param instance an instance of the service
     * @return false if no other instance can be better
     */
    public boolean avoids(ServiceInstance instance) {
        return refusing.test(instance) || hasTried(instance) || suspected.test(instance);
    }

    /**
     * Whether to look for a better instance than the one that the application's load balancer has chosen. A suspicion
     * is not enough on the first attempt: the instance may be alive and hold the caller's session.
     *
     * @param chosen the choice of the load balancer
     * @return false if the choice stands
     */
    public boolean overrules(ServiceInstance chosen) {
        return tried.isEmpty() ? refusing.test(chosen) : avoids(chosen);
    }

    /**
     * Whether the call has been sent to an instance.
     *
     * @param instance an instance of the service
     * @return false for a first attempt
     */
    public boolean hasTried(ServiceInstance instance) {
        return !tried.isEmpty() && tried.contains(Address.of(instance));
    }

    /**
     * Makes this ranking known to the suppliers that a look-up passes.
     *
     * @param lookup asks a chain of suppliers
     * @return the same look-up; its suppliers find this ranking by {@link #in}
     */
    public Mono<List<ServiceInstance>> applyTo(Mono<List<ServiceInstance>> lookup) {
        return lookup.contextWrite(context -> context.put(Ranking.class, this));
    }

    /**
     * Hides the ranking of an outer look-up.
     *
     * @param lookup asks a chain of suppliers
     * @return the same look-up; its suppliers answer as usual
     */
    public static Mono<List<ServiceInstance>> removeFrom(Mono<List<ServiceInstance>> lookup) {
        return lookup.contextWrite(context -> context.delete(Ranking.class));
    }

    /**
     * The ranking that was applied to a look-up.
     *
     * @param context the context of the look-up
     * @return null if there is none
     */
    public static @Nullable Ranking in(ContextView context) {
        return context.getOrDefault(Ranking.class, null);
    }

    private static List<ServiceInstance> without(Predicate<ServiceInstance> worse, List<ServiceInstance> all) {
        for (int i = 0; i < all.size(); i++) {
            if (worse.test(all.get(i))) {
                List<ServiceInstance> others =
                        all.stream().filter(worse.negate()).toList();
                return others.isEmpty() ? all : others;
            }
        }
        return all;
    }
}
