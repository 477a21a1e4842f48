import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Measured values. Thread-safe. */
final class Samples {

    private final List<Double> values = new ArrayList<>();

    synchronized void add(double value) {
        values.add(value);
    }

    synchronized double quantile(double share) {
        Collections.sort(values);
        return values.isEmpty() ? 0 : values.get((int) Math.round(share * (values.size() - 1)));
    }

    /** For milliseconds: the median and the maximum. */
    synchronized String seconds() {
        return values.isEmpty() ? "–" : String.format(Locale.ROOT, "%.2f s (%.2f s)", quantile(0.5) / 1e3, quantile(1) / 1e3);
    }

    String secondsWithTail() {
        return seconds() + String.format(Locale.ROOT, ", 99 %% within %.2f s", quantile(0.99) / 1e3);
    }

    /** The median and the maximum. */
    String count() {
        return String.format(Locale.ROOT, "%.0f (%.0f)", quantile(0.5), quantile(1));
    }

    static void print(String format, Object... figures) {
        System.out.println(String.format(Locale.ROOT, format, figures));
    }
}
