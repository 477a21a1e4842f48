package io.gossip.simulator.faults;

import io.gossip.internal.Internal;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Percentages and times in the text of faults, such as {@code 5%} and {@code 1m30s}. Reading the text returns exactly the same value. */
@Internal
public final class Notation {

    private static final Pattern PART = Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?)(ns|us|ms|s|m|h)");

    /** Ten years: sums of such times in nanoseconds do not overflow. */
    private static final BigDecimal MAX_NANOS =
            BigDecimal.valueOf(Duration.ofDays(3650).toNanos());

    private static final String[] UNITS = {"h", "m", "s", "ms", "us", "ns"};

    private Notation() {}

    /**
     * {@return the text of a share, for instance {@code 12.5%}}
     *
     * @param fraction 1 is everything
     */
    public static String percent(double fraction) {
        return new BigDecimal(Double.toString(fraction))
                        .movePointRight(2)
                        .stripTrailingZeros()
                        .toPlainString() + "%";
    }

    /**
     * {@return a share, 0 to 1}
     *
     * @param text for instance {@code 12.5%}
     * @throws IllegalArgumentException if the text is not a percentage from 0 to 100%
     */
    public static double percent(String text) {
        if (!text.matches("\\d{1,3}(\\.\\d{1,20})?%")) {
            throw new IllegalArgumentException("'" + text + "' is not a share such as 5%");
        }
        double fraction = new BigDecimal(text.substring(0, text.length() - 1))
                .movePointLeft(2)
                .doubleValue();
        if (fraction > 1) {
            throw new IllegalArgumentException("'" + text + "' is more than 100%");
        }
        return fraction;
    }

    /**
     * {@return the text of a time, for instance {@code 1m30s} or {@code 500ms}}
     *
     * @param duration zero or more
     */
    public static String duration(Duration duration) {
        StringBuilder text = new StringBuilder();
        long rest = duration.toNanos();
        for (String unit : UNITS) {
            long size = nanos(unit);
            if (rest >= size) {
                text.append(rest / size).append(unit);
                rest %= size;
            }
        }
        return text.isEmpty() ? "0s" : text.toString();
    }

    /**
     * {@return a time, zero to ten years}
     *
     * @param text one or more numbers, each with its unit: ns, us, ms, s, m, h; for instance {@code 1m30s} or {@code 0.5s}
     * @throws IllegalArgumentException if the text is not such a time
     */
    public static Duration duration(String text) {
        BigDecimal nanos = BigDecimal.ZERO;
        Matcher part = PART.matcher(text);
        int end = 0;
        while (part.find() && part.start() == end) {
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(nanos(part.group(2)))));
            end = part.end();
        }
        if (end == 0 || end < text.length()) {
            throw new IllegalArgumentException("'" + text + "' is not a time such as 500ms, 30s or 1m30s");
        }
        if (nanos.compareTo(MAX_NANOS) > 0) {
            throw new IllegalArgumentException("'" + text + "' is more than 87600h");
        }
        return Duration.ofNanos(nanos.longValue());
    }

    private static long nanos(String unit) {
        return switch (unit) {
            case "h" -> 3_600_000_000_000L;
            case "m" -> 60_000_000_000L;
            case "s" -> 1_000_000_000L;
            case "ms" -> 1_000_000L;
            case "us" -> 1_000L;
            default -> 1L;
        };
    }
}
