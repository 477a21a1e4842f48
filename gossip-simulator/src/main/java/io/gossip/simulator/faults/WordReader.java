package io.gossip.simulator.faults;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The words of a fault's text, read one after another. Each method throws an {@link IllegalArgumentException} if the next word does not
 * fit.
 */
final class WordReader {

    private static final String NAME = "[A-Za-z][A-Za-z0-9_.-]*";

    private final List<String> words;
    private int next;

    WordReader(String text) {
        this.words = text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }

    /** The next word, which stays the next one. */
    @Nullable
    String peek() {
        return next < words.size() ? words.get(next) : null;
    }

    String take(String what) {
        String word = peek();
        if (word == null) {
            throw new IllegalArgumentException(what + " is missing");
        }
        next++;
        return word;
    }

    boolean takeIf(String word) {
        if (!word.equals(peek())) {
            return false;
        }
        next++;
        return true;
    }

    double share() {
        return Notation.percent(take("a share such as 5%"));
    }

    Duration time() {
        return Notation.duration(take("a time such as 30s"));
    }

    int number(String unit) {
        String word = matching("[+-]?\\d{1,9}" + unit, "a number such as 3" + unit);
        return Integer.parseInt(word.substring(0, word.length() - unit.length()));
    }

    double decimal() {
        return Double.parseDouble(matching("\\d{1,9}(\\.\\d{1,20})?", "a number such as 1.5"));
    }

    Targets hosts() {
        String word =
                matching("[0-9.]+%|\\d{1,9}|" + NAME + "(," + NAME + ")*", "a choice of hosts such as 50%, 3 or n1,n7");
        if (word.endsWith("%")) {
            return new Targets.Share(Notation.percent(word));
        }
        return Character.isDigit(word.charAt(0))
                ? new Targets.Count(Integer.parseInt(word))
                : new Targets.Named(Set.of(word.split(",")));
    }

    Links links() {
        Targets from = takeIf("from") ? hosts() : null;
        Targets to = takeIf("to") ? hosts() : null;
        return new Links(from, to);
    }

    /** One of the constants of an enum; if optional, the first one unless the next word is another one. */
    Object oneOf(Object[] constants, boolean optional) {
        for (Object constant : constants) {
            if (takeIf(name((Enum<?>) constant))) {
                return constant;
            }
        }
        if (optional) {
            return constants[0];
        }
        String names = Arrays.stream(constants)
                .map(constant -> name((Enum<?>) constant))
                .collect(Collectors.joining(", "));
        throw new IllegalArgumentException("'" + take("one of " + names) + "' is not one of " + names);
    }

    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private String matching(String pattern, String what) {
        String word = take(what);
        if (!word.matches(pattern)) {
            throw new IllegalArgumentException("'" + word + "' is not " + what);
        }
        return word;
    }

    /** The whole text. */
    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
