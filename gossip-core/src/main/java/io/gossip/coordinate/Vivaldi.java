package io.gossip.coordinate;

import io.gossip.internal.Internal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Finds the position of this node from measured round-trip times to others (serf protocol reference, section 9.4). The constants are those
 * of Go's serf, because the nodes of a cluster only agree on distances if all of them calculate in the same way.
 *
 * <p>Not thread-safe.
 */
@Internal
public final class Vivaldi {

    /** Longer round-trip times are not plausible. */
    private static final long MAX_ROUND_TRIP_NANOS = 10_000_000_000L;

    /** How much one measurement changes the error. */
    private static final double ERROR_WEIGHT = 0.25;

    /** How much one measurement changes the position. */
    private static final double POSITION_WEIGHT = 0.25;

    /** The median of this many measurements of each node counts, so that a single delayed packet changes nothing. */
    private static final int FILTERED = 3;

    private static final int ADJUSTMENTS = 20;

    /** How strongly nodes are pulled to the origin, so that a cluster does not drift away from it. */
    private static final double GRAVITY = 150;

    private final RandomGenerator random;
    private final Map<String, Deque<Double>> roundTrips = new HashMap<>();
    private final double[] adjustments = new double[ADJUSTMENTS];
    private int nextAdjustment;
    private Coordinate own;

    /**
     * Starts at the origin.
     *
     * @param random chooses a direction if two nodes are at the same position
     */
    public Vivaldi(RandomGenerator random) {
        this(random, Coordinate.start());
    }

    Vivaldi(RandomGenerator random, Coordinate start) {
        this.random = random;
        this.own = start;
    }

    /**
     * The current position of this node.
     *
     * @return its coordinate
     */
    public Coordinate own() {
        return own;
    }

    /**
     * Moves this node according to a measurement.
     *
     * @param node name of the other node
     * @param other its position
     * @param roundTripNanos the measured round-trip time
     * @return false if the time is not plausible, and was ignored
     */
    public boolean measured(String node, Coordinate other, long roundTripNanos) {
        if (roundTripNanos < 0 || roundTripNanos > MAX_ROUND_TRIP_NANOS) {
            return false;
        }
        double seconds = median(node, roundTripNanos / 1e9);
        move(other, Math.max(seconds, Coordinate.ZERO));
        adjust(seconds - own.rawSecondsTo(other));
        Coordinate origin = Coordinate.start();
        double pull = origin.secondsTo(own) / GRAVITY;
        own = own.pushedFrom(origin, -pull * pull, random);
        if (!own.isFinite()) {
            own = Coordinate.start();
        }
        return true;
    }

    /**
     * Forgets the measurements of a node that is no longer a member.
     *
     * @param node its name
     */
    public void forget(String node) {
        roundTrips.remove(node);
    }

    private double median(String node, double seconds) {
        Deque<Double> recent = roundTrips.computeIfAbsent(node, name -> new ArrayDeque<>());
        recent.add(seconds);
        if (recent.size() > FILTERED) {
            recent.remove();
        }
        return recent.stream().sorted().skip(recent.size() / 2).findFirst().orElse(seconds);
    }

    private void move(Coordinate other, double seconds) {
        double estimate = own.secondsTo(other);
        double wrong = Math.abs(estimate - seconds) / seconds;
        double weight = own.error() / Math.max(own.error() + other.error(), Coordinate.ZERO);
        double error = ERROR_WEIGHT * weight * wrong + own.error() * (1 - ERROR_WEIGHT * weight);
        own = own.withError(Math.min(Coordinate.MAX_ERROR, error))
                .pushedFrom(other, POSITION_WEIGHT * weight * (seconds - estimate), random);
    }

    /** Corrects the distances by half of the average error: the other half is the other node's. */
    private void adjust(double difference) {
        adjustments[nextAdjustment] = difference;
        nextAdjustment = (nextAdjustment + 1) % ADJUSTMENTS;
        double sum = 0;
        for (double adjustment : adjustments) {
            sum += adjustment;
        }
        own = own.withAdjustment(sum / (2 * ADJUSTMENTS));
    }
}
