package io.gossip.internal;

import java.util.regex.Pattern;

/** The tags in which an instance reports its passing state to its callers. They come and go without a call of the application. */
public final class ReportTags {

    /** Is {@code true} while the health check fails. */
    public static final String UNHEALTHY = "gossip-unhealthy";

    /** Is {@code true} while the instance answers with errors. */
    public static final String FAILING = "gossip-failing";

    /** The percentage of its calls that the instance wants during a warm-up. */
    public static final String WARMTH = "gossip-warmth";

    /** Matches these names, with the suffix of a further service if there is one. */
    public static final Pattern NAMES = Pattern.compile("(" + UNHEALTHY + "|" + FAILING + "|" + WARMTH + ")(\\..+)?");

    private ReportTags() {}
}
