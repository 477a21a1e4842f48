package io.gossip.internal;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The tags in which an instance tells its callers about itself. A value that cannot be read counts as missing. */
public final class ReportTags {

    /** Is {@code true} while the health check fails. */
    public static final String UNHEALTHY = "gossip-unhealthy";

    /** Is {@code true} while the instance answers with errors. */
    public static final String FAILING = "gossip-failing";

    /** The percentage of its calls that the instance wants during a warm-up. */
    public static final String WARMTH = "gossip-warmth";

    /** Is {@code true} for an instance that takes only calls whose hint asks for it. */
    public static final String HINTED_ONLY = "gossip-hinted-only";

    /** The share of the instance in relation to the others, named as in Spring Cloud LoadBalancer. */
    public static final String WEIGHT = "weight";

    /** Matches the tags that come and go without a call of the application, with the suffix of a further service if there is one. */
    public static final Pattern NAMES = Pattern.compile("(" + UNHEALTHY + "|" + FAILING + "|" + WARMTH + ")(\\..+)?");

    private ReportTags() {}

    /**
     * Reads a tag that is true or false.
     *
     * @param value null if the tag is missing
     * @return false by default
     */
    public static boolean isTrue(@Nullable String value) {
        return value != null && Boolean.parseBoolean(value.strip());
    }

    /**
     * Reads {@link #WARMTH}.
     *
     * @param value null if the tag is missing
     * @return from 1 to 100, which is the default
     */
    public static int warmth(@Nullable String value) {
        return number(value, 1, 100, 100);
    }

    /**
     * Reads {@link #WEIGHT}.
     *
     * @param value null if the tag is missing
     * @return 0 or more, and 1 by default
     */
    public static int weight(@Nullable String value) {
        return number(value, 0, Integer.MAX_VALUE, 1);
    }

    private static int number(@Nullable String value, int min, int max, int otherwise) {
        try {
            int number = value == null ? otherwise : Integer.parseInt(value.strip());
            return number >= min && number <= max ? number : otherwise;
        } catch (NumberFormatException e) {
            return otherwise;
        }
    }
}
