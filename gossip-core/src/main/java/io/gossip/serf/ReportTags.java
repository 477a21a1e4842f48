package io.gossip.serf;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The tags in which an instance reports its passing state to its callers. They come and go by themselves, so they must
 * not decide whether the application's own tags fit.
 */
final class ReportTags {

    /** With the suffix of a further service, if there is one. */
    private static final Pattern NAMES = Pattern.compile("gossip-(unhealthy|failing|warmth)(\\..+)?");

    private ReportTags() {}

    /** Leaves out the reports if the tags are too large with them. Their author adds again those that fit. */
    static Map<String, String> dropIfTooLarge(Map<String, String> tags) {
        try {
            Tags.encode(tags);
            return tags;
        } catch (TagsTooLargeException e) {
            Map<String, String> others = new HashMap<>(tags);
            others.keySet().removeIf(NAMES.asMatchPredicate());
            return others;
        }
    }
}
