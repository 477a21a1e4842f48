package io.gossip.spring.boot.loadbalancer.simulation;

import java.util.List;
import java.util.SplittableRandom;

/** One proxy for all callers that sends each call to the instance with the fewest open calls, as HAProxy does. */
final class LeastConnProxy implements Caller.Factory {

    private final int[] open = new int[100];
    private int turn;

    @Override
    public Caller create(Traffic traffic, String zone, SplittableRandom random) {
        return key -> {
            Instance instance = leastBusy(traffic.listed());
            open[instance.number]++;
            return new Caller.Sent(instance, outcome -> open[instance.number]--);
        };
    }

    private Instance leastBusy(List<Instance> all) {
        Instance best = all.get(++turn % all.size());
        for (int i = 1; i < all.size(); i++) {
            Instance other = all.get((turn + i) % all.size());
            best = open[other.number] < open[best.number] ? other : best;
        }
        return best;
    }
}
