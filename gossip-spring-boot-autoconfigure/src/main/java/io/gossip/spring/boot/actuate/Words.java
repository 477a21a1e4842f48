package io.gossip.spring.boot.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Puts names, numbers and times into the sentences of findings. */
final class Words {

    private static final int MAX_NAMES = 5;

    private Words() {}

    static String lower(Object name) {
        return name.toString().toLowerCase(Locale.ROOT);
    }

    /** "a, b and c", or "a, b, c, d and 3 others". */
    static String names(Stream<String> names) {
        List<String> all = names.distinct().toList();
        if (all.size() < 2) {
            return String.join("", all);
        }
        int shown = Math.min(all.size(), MAX_NAMES) - 1;
        String last = all.size() > MAX_NAMES ? (all.size() - shown) + " others" : all.get(shown);
        return String.join(", ", all.subList(0, shown)) + " and " + last;
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    static String percent(double share) {
        return Math.round(100 * share) + "\u00a0%";
    }

    static String millis(double millis) {
        return millis < 1_000
                ? Math.max(1, Math.round(millis)) + "\u00a0ms"
                : String.format(Locale.ROOT, "%.1f\u00a0s", millis / 1_000);
    }

    static String span(Duration time) {
        if (time.toHours() > 0) {
            return time.toHours() + " h";
        }
        return time.toMinutes() > 0 ? time.toMinutes() + " min" : Math.max(0, time.toSeconds()) + " s";
    }
}
