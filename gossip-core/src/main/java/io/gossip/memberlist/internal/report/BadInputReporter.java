package io.gossip.memberlist.internal.report;

import io.gossip.internal.Problem.Kind;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import io.gossip.wire.Address;
import io.gossip.wire.WireException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts dropped input, and logs it at a limited rate for each sender and kind. All dropped input is reported here, so
 * that log and metrics agree.
 */
public final class BadInputReporter {

    private static final Logger log = LoggerFactory.getLogger(BadInputReporter.class);

    private static final Pattern DETAILS = Pattern.compile("[:(]");

    private final Warnings warnings;
    private final LogLimiter limiter;
    private final MemberlistMetrics metrics;
    private final AtomicLong count = new AtomicLong();

    public BadInputReporter(Warnings warnings, LogLimiter limiter, MemberlistMetrics metrics) {
        this.warnings = warnings;
        this.limiter = limiter;
        this.metrics = metrics;
    }

    /** Reports malformed bytes. */
    public void rejected(InetSocketAddress source, WireException why) {
        count(why.reason());
        Kind kind = switch (why.reason()) {
            case LABEL -> Kind.OTHER_LABEL;
            case ENCRYPTION -> Kind.OTHER_KEY;
            case TOO_LARGE, OVERLOAD -> Kind.SELF_EXPLANATORY;
            default -> Kind.STRAY_INPUT;
        };
        limiter.log(
                why.reason().name(),
                source.getAddress(),
                suppressed -> warn(
                        kind,
                        source.getAddress(),
                        "Dropped input from {}: {} ({}){}",
                        text(source),
                        Printable.of(String.valueOf(why.getMessage())),
                        why.reason(),
                        more(suppressed)));
    }

    /**
     * Reports a failed handshake. Several nodes on a host may have different problems, so each kind is logged.
     *
     * @param why the kind of problem; details follow a colon or a parenthesis
     */
    public void insecure(InetSocketAddress source, String why) {
        count(WireException.Reason.ENCRYPTION);
        String kind = DETAILS.split(why, 2)[0];
        limiter.log(
                kind,
                source.getAddress(),
                suppressed -> warn(
                        Kind.FAILED_HANDSHAKE,
                        List.of(kind, source.getAddress()),
                        "Failed handshake with {}: {}{}",
                        text(source),
                        Printable.of(why),
                        more(suppressed)));
    }

    /** Reports a well-formed message that is not acceptable here. */
    public void refused(InetSocketAddress source, String what, String why) {
        count(WireException.Reason.REFUSED);
        limiter.log(
                what,
                source.getAddress(),
                suppressed -> warn(
                        Kind.STRAY_INPUT,
                        source.getAddress(),
                        "Refused a message from {} ({}): {}{}",
                        text(source),
                        what,
                        why,
                        more(suppressed)));
    }

    /**
     * Reports an implausible statement about a node, regardless of the sender. The log is limited for each kind and not
     * for each node, because names are easy to invent.
     *
     * @param kind from a small fixed set
     */
    public void disbelieved(String kind, String node, Supplier<String> why) {
        count(WireException.Reason.REFUSED);
        limiter.log(
                kind,
                "",
                suppressed -> warn(
                        Kind.SELF_EXPLANATORY,
                        kind,
                        "Ignored a message about '{}': {}{}",
                        Printable.of(node),
                        why.get(),
                        more(suppressed)));
    }

    /** Reports input above a limit. */
    public void overloaded(InetSocketAddress source, String what) {
        count(WireException.Reason.OVERLOAD);
        limiter.log(
                what,
                source.getAddress(),
                suppressed -> warn(
                        Kind.SELF_EXPLANATORY,
                        source.getAddress(),
                        "Dropped input from {}: too many {} at a time{}",
                        text(source),
                        what,
                        more(suppressed)));
    }

    /** Number of dropped inputs so far; may be read from any thread. */
    public long count() {
        return count.get();
    }

    private static String text(InetSocketAddress source) {
        return Address.text(source.getAddress().getHostAddress(), source.getPort());
    }

    private void warn(Kind kind, Object peer, String format, Object... arguments) {
        warnings.warn(kind, log, peer, format, arguments);
    }

    private void count(WireException.Reason reason) {
        count.incrementAndGet();
        metrics.inputRejected(reason);
    }

    private static String more(long suppressed) {
        return suppressed == 0 ? "" : ", and " + suppressed + " more like this";
    }
}
