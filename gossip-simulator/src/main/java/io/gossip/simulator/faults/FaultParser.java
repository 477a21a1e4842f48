package io.gossip.simulator.faults;

import io.gossip.internal.Internal;
import io.gossip.runtime.ConfigurationException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses faults, which are written the same way on the command line, in scripts and in printed runs; the package documentation has the
 * grammar.
 */
@Internal
public final class FaultParser {

    private static final Pattern SEMICOLON = Pattern.compile(";");
    private static final String TIMES = "followed by 'at <time>', 'for <time>' or both, in this order";

    private FaultParser() {}

    /** {@return the syntax of every kind of fault} */
    public static List<FaultForm> forms() {
        return RecordText.forms(RecordText.FAULTS);
    }

    /**
     * {@return a fault without a time; its {@code toString} can be parsed again}
     *
     * @param text for instance {@code partition 50% udp}
     * @throws ConfigurationException naming the error and what is allowed
     */
    public static Fault fault(String text) {
        return whole("fault", text, TIMES, FaultParser::read);
    }

    /**
     * {@return a fault with its time}
     *
     * @param text for instance {@code partition 50% at 30s for 60s}; without {@code at} it begins at once, without {@code for} it
     *     lasts to the end
     * @throws ConfigurationException naming the error and what is allowed
     */
    public static TimedFault timed(String text) {
        return whole("fault", text, TIMES, words -> {
            Fault fault = read(words);
            Duration at = words.takeIf("at") ? words.time() : Duration.ZERO;
            Duration lasts = words.takeIf("for") ? words.time() : TimedFault.FOREVER;
            return new TimedFault(at, lasts, fault);
        });
    }

    /**
     * {@return a script}
     *
     * @param text faults with their times, separated by line breaks or semicolons; {@code #} starts a comment
     * @throws ConfigurationException naming the error and what is allowed
     */
    public static FaultScript script(String text) {
        return new FaultScript(text.lines()
                .map(line -> line.replaceFirst("#.*", ""))
                .flatMap(SEMICOLON::splitAsStream)
                .filter(part -> !part.isBlank())
                .map(FaultParser::timed)
                .toList());
    }

    static Latency latency(String text) {
        return whole("latency", text, latencies(), FaultParser::readLatency);
    }

    static Latency readLatency(WordReader words) {
        String keyword = words.take("the kind of latency");
        return RecordText.LATENCIES.stream()
                .filter(type -> RecordText.form(type).keyword().equals(keyword))
                .findFirst()
                .<Latency>map(type -> RecordText.read(type, words))
                .orElseThrow(() -> new IllegalArgumentException("'" + keyword + "' is not one of " + latencies()));
    }

    static Fault read(WordReader words) {
        String keyword = words.peek() == null ? "" : words.take("a fault");
        for (Class<? extends Fault> type : RecordText.FAULTS) {
            FaultForm form = RecordText.form(type);
            if (form.keyword().equals(keyword)) {
                try {
                    return RecordText.read(type, words);
                } catch (ConfigurationException e) {
                    throw e; // from the fault within this one
                } catch (IllegalArgumentException e) {
                    throw refused("fault", words.toString(), e, explained(form));
                }
            }
        }
        String known = forms().stream().map(FaultForm::keyword).collect(Collectors.joining(", "));
        throw new ConfigurationException("fault", "'" + words + "'", "one of: " + known);
    }

    private static String explained(FaultForm form) {
        boolean links = form.parameters().contains("links");
        return "'" + form + "'"
                + (links ? "; links: 'from <hosts>', 'to <hosts>' or both" : "")
                + (links || form.parameters().contains("hosts") ? "; hosts: 50%, 3 or n1,n7" : "")
                + (form.parameters().contains("latency") ? "; latency: " + latencies() : "");
    }

    private static String latencies() {
        return RecordText.forms(RecordText.LATENCIES).stream()
                .map(FaultForm::toString)
                .collect(Collectors.joining(", "));
    }

    private static <T> T whole(String property, String text, String allowed, Function<WordReader, T> read) {
        WordReader words = new WordReader(text);
        T result;
        try {
            result = read.apply(words);
        } catch (ConfigurationException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw refused(property, text, e, allowed);
        }
        String surplus = words.peek();
        if (surplus != null) {
            throw new ConfigurationException(
                    property, "'" + text.strip() + "'", "without '" + surplus + "', or with it in another place");
        }
        return result;
    }

    private static ConfigurationException refused(String property, String text, Exception why, String allowed) {
        return new ConfigurationException(property, "'" + text.strip() + "' (" + why.getMessage() + ")", allowed);
    }
}
