package io.gossip.simulator.waves;

import io.gossip.simulator.report.Distribution;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The results of a run: a row of a table, and the targets that it has missed. */
final class Row {

    /** By the names of their columns. */
    final Map<String, String> cells = new LinkedHashMap<>();

    final List<String> misses = new ArrayList<>();
    private final int members;

    Row(int members) {
        this.members = members;
        add("members", "%,d", members);
    }

    void add(String column, String format, Object... values) {
        cells.put(column, String.format(Locale.ROOT, format, values));
    }

    void add(String column, Distribution delays) {
        add(column, "%s / %s", seconds(delays.percentile(0.5)), seconds(delays.max()));
    }

    /** Adds delays, and checks the last one. */
    void add(String column, Distribution delays, int deadlineSeconds) {
        add(column, delays);
        check(
                delays.max() <= deadlineSeconds,
                "'%s' took %s s, but the deadline is %d s",
                column,
                seconds(delays.max()),
                deadlineSeconds);
    }

    /** Adds the mean of the members. */
    void add(String column, Traffic traffic) {
        add(column, "%,d / %,d KB", traffic.packets / members, traffic.bytes / members / 1000);
    }

    void check(boolean met, String format, Object... values) {
        if (!met) {
            misses.add(cells.get("members") + " members: " + String.format(Locale.ROOT, format, values));
        }
    }

    private static String seconds(double seconds) {
        return Double.isInfinite(seconds)
                ? "inf"
                : String.format(Locale.ROOT, seconds < 0.1 ? "%.3f" : "%.2f", seconds);
    }
}
