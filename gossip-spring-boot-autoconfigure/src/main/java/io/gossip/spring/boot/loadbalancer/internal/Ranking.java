package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.spring.boot.discovery.PreferredInstances;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Decides which instances an attempt of a call may go to. It leaves out these, the worst first, but only while others
 * remain:
 *
 * <ol>
 *   <li>those that take only calls that ask for them, unless this one does,
 *   <li>those that the call has been sent to,
 *   <li>those that refuse connections or whose process has ended,
 *   <li>those that the cluster suspects, or that are stale imports. This is weak evidence, so a first attempt uses them if they are the
 *       {@linkplain PreferredInstances majority},
 *   <li>those that are alive but unwell.
 * </ol>
 */
public record Ranking(
        Predicate<ServiceInstance> barred,
        Set<InstanceAddress> tried,
        Predicate<ServiceInstance> refusing,
        Predicate<ServiceInstance> suspected,
        Predicate<ServiceInstance> unwell) {

    public Ranking(
            Predicate<ServiceInstance> refusing,
            Predicate<ServiceInstance> suspected,
            Predicate<ServiceInstance> unwell) {
        this(any -> false, Set.of(), refusing, suspected, unwell);
    }

    /**
     * The ranking for one attempt of a call.
     *
     * @param tried the instances that the call has been sent to
     * @param barred matches further instances that the call must not go to
     */
    public Ranking after(Set<InstanceAddress> tried, Predicate<ServiceInstance> barred) {
        return new Ranking(barred, tried.isEmpty() ? Set.of() : Set.copyOf(tried), refusing, suspected, unwell);
    }

    /**
     * Selects the best instances. Allocates nothing if none is left out.
     *
     * @return empty only if {@code all} is
     */
    public List<ServiceInstance> best(List<ServiceInstance> all) {
        return without(unwell, alive(all));
    }

    private List<ServiceInstance> alive(List<ServiceInstance> all) {
        List<ServiceInstance> reachable = without(refusing, without(this::hasTried, without(barred, all)));
        return tried.isEmpty() ? PreferredInstances.of(reachable, suspected) : without(suspected, reachable);
    }

    /** Whether anything speaks against an instance. */
    public boolean avoids(ServiceInstance instance) {
        return rulesOut(instance) || suspected.test(instance) || unwell.test(instance);
    }

    /**
     * Whether an instance passes when it is its turn, apart from being unwell. On the first attempt a suspicion counts
     * only if enough other instances are offered: the instance may be alive and hold the caller's session.
     */
    public boolean overrules(ServiceInstance instance, List<ServiceInstance> offered) {
        return rulesOut(instance)
                || (suspected.test(instance)
                        && !(tried.isEmpty() && alive(offered).contains(instance)));
    }

    /** Whether a call must not go to an instance, or cannot reach it. */
    public boolean rulesOut(ServiceInstance instance) {
        return barred.test(instance) || hasTried(instance) || refusing.test(instance);
    }

    /** Whether the call has been sent to an instance. */
    public boolean hasTried(ServiceInstance instance) {
        return !tried.isEmpty() && tried.contains(InstanceAddress.of(instance));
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
