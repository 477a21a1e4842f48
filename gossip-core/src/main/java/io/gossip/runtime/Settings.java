package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Range checks for settings. Their exceptions name the setting, its value and what is allowed. */
@Internal
public final class Settings {

    /** The longest duration that can still be counted in nanoseconds after the engine has multiplied it. */
    public static final Duration LONGEST = Duration.ofDays(3650);

    /** Longer than any node runs. Can be counted in nanoseconds, even if two such durations are added up. */
    public static final Duration FOREVER = Duration.ofDays(36_500);

    private Settings() {}

    /**
     * Checks that a number lies in a range.
     *
     * @param property name of the setting, as in the builder
     * @param value the value
     * @param min the lowest allowed value
     * @param max the highest allowed value
     * @throws ConfigurationException if it does not
     */
    public static void between(String property, int value, int min, int max) {
        if (value < min || value > max) {
            throw new ConfigurationException(property, value, min + " to " + max);
        }
    }

    /**
     * Checks that a number is not too low.
     *
     * @param property name of the setting, as in the builder
     * @param value the value
     * @param min the lowest allowed value
     * @throws ConfigurationException if it is lower
     */
    public static void atLeast(String property, int value, int min) {
        if (value < min) {
            throw new ConfigurationException(property, value, min + " or more");
        }
    }

    /**
     * Checks that a duration is longer than zero and not too long.
     *
     * @param property name of the setting, as in the builder
     * @param value the value
     * @param max the longest allowed duration
     * @throws ConfigurationException if it is not
     */
    public static void positive(String property, Duration value, Duration max) {
        bounded(property, value, max);
        if (value.isZero() || value.isNegative()) {
            throw new ConfigurationException(property, value, "longer than zero");
        }
    }

    /**
     * Checks that a duration is not negative and not too long.
     *
     * @param property name of the setting, as in the builder
     * @param value the value
     * @param max the longest allowed duration
     * @throws ConfigurationException if it is
     */
    public static void notNegative(String property, Duration value, Duration max) {
        bounded(property, value, max);
        if (value.isNegative()) {
            throw new ConfigurationException(property, value, "zero or longer");
        }
    }

    private static void bounded(String property, @Nullable Duration value, Duration max) {
        if (value == null || value.compareTo(max) > 0) {
            throw new ConfigurationException(property, String.valueOf(value), "at most " + max.toDays() + " days");
        }
    }
}
