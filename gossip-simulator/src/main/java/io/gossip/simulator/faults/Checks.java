package io.gossip.simulator.faults;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Range checks that several faults share. */
final class Checks {

    private Checks() {}

    static void probability(double value) {
        if (!(value >= 0 && value <= 1)) {
            throw new IllegalArgumentException("the probability is " + value + ", but must be 0 to 1");
        }
    }

    static void notNegative(Duration value) {
        if (value.isNegative()) {
            throw new IllegalArgumentException("a time is " + value + ", but must not be negative");
        }
    }

    static void between(String what, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(what + " is " + value + ", but must be " + min + " to " + max);
        }
    }

    static void ordered(Duration from, Duration to) {
        notNegative(from);
        if (to.compareTo(from) < 0) {
            throw new IllegalArgumentException(
                    "the time " + Notation.duration(to) + " is shorter than " + Notation.duration(from));
        }
    }

    /** A time between two, evenly distributed; always draws one number. */
    static long between(Duration from, Duration to, RandomGenerator random) {
        return from.toNanos() + random.nextLong(to.toNanos() - from.toNanos() + 1);
    }
}
