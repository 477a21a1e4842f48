package io.gossip.spring.boot.loadbalancer.simulation;

import java.util.List;
import java.util.SplittableRandom;

/** Round robin that knows which instances are sick, and always avoids them. Its losses show whether avoiding pays. */
final class Oracle implements Caller {

    private final Traffic traffic;
    private final RoundRobin turns;
    private final SplittableRandom random;
    private final boolean prefersZone;

    Oracle(Traffic traffic, String zone, SplittableRandom random) {
        this.traffic = traffic;
        this.turns = new RoundRobin(traffic, zone, random);
        this.random = random;
        this.prefersZone = zone != null && traffic.zoneOverload == null && !traffic.grpc;
    }

    @Override
    public Sent send(String key) {
        Sent turn = turns.send(key);
        if (key != null || !traffic.isAvoidable(turn.instance())) {
            return turn;
        }
        List<Instance> all = traffic.listed();
        List<Instance> near =
                all.stream().filter(any -> any.zone == turn.instance().zone).toList();
        boolean stays =
                prefersZone && 2 * near.stream().filter(Instance::isSick).count() <= near.size();
        List<Instance> well = (stays && !near.isEmpty() ? near : all)
                .stream().filter(any -> !any.isSick()).toList();
        return new Sent(byWeight(well));
    }

    private Instance byWeight(List<Instance> instances) {
        int left = random.nextInt(instances.stream().mapToInt(any -> any.weight).sum());
        for (int i = 0; ; i++) {
            left -= instances.get(i).weight;
            if (left < 0) {
                return instances.get(i);
            }
        }
    }
}
