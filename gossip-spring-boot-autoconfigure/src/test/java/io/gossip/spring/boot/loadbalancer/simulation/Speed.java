package io.gossip.spring.boot.loadbalancer.simulation;

import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** How fast a simulated server works over time, where 1 is usual. Times are in seconds. */
final class Speed {

    static final Speed USUAL = constant(1);

    final double average;

    private final NavigableMap<Double, Double> changes = new TreeMap<>();

    private Speed(double first, double average) {
        this.average = average;
        changes.put(0.0, first);
    }

    static Speed constant(double speed) {
        return new Speed(speed, speed);
    }

    /** The usual speed, which drops to a lower one for a while at random times. */
    static Speed withDrops(double lower, double length, double meanGap, double until, SplittableRandom random) {
        Speed speed = new Speed(1, (meanGap + length * lower) / (meanGap + length));
        double time = meanGap * random.nextExponential();
        while (time < until) {
            speed.changes.put(time, lower);
            speed.changes.put(time + length, 1.0);
            time += length + meanGap * random.nextExponential();
        }
        return speed;
    }

    /** How long some work takes if it begins at this time. */
    double durationOf(double work, double begin) {
        double time = begin;
        double left = work;
        double speed = changes.floorEntry(begin).getValue();
        Map.Entry<Double, Double> next = changes.higherEntry(time);
        while (next != null && (next.getKey() - time) * speed < left) {
            left -= (next.getKey() - time) * speed;
            time = next.getKey();
            speed = next.getValue();
            next = changes.higherEntry(time);
        }
        return time - begin + left / speed;
    }
}
