package io.gossip.memberlist.internal.table;

import io.gossip.memberlist.Inspection;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.SuspicionConfig;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import java.util.ArrayList;
import java.util.List;

/**
 * The timeout within which a suspected node has to refute. It decreases with every other node that confirms the
 * suspicion.
 *
 * <p>This is Lifeguard's LHA-Suspicion (section IV-B): the timeout starts at {@code max} and decreases logarithmically
 * to {@code min} while up to {@code expected} confirmations arrive:
 *
 * <pre>timeout(n) = max(min, max - (max - min) * log(n + 1) / log(expected + 1))</pre>
 *
 * <p>If no other node can confirm, the timeout is {@code min} from the start. Protocol reference, section 9.
 *
 * <p>A member is always asked before the end ({@code DeathConfirmation}): a confirmation that arrives late does not end the
 * timeout before there was time for an answer.
 *
 * <p>The expected number of confirmations depends on the live nodes, and not on all known nodes as in memberlist. If
 * one of three members has left, a crashed member is therefore declared dead after 6 s instead of 13 s.
 */
public final class Suspicion {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final EventLoop loop;
    private final String accuser;
    private int expected;
    private final long minNanos;
    private final long maxNanos;
    private final long noticeNanos;
    private final Runnable onNotice;
    private final Runnable onTimeout;
    private long startedAt;

    /** The node that raised the suspicion and those that confirmed it: only a few, because no more than expected are counted. */
    private final List<String> suspectors = new ArrayList<>(4);

    private Timer timer;
    private Timer notice;
    private boolean noticed;

    /**
     * Starts the timeout.
     *
     * @param from the node that raised the suspicion; it never counts as a confirmation
     * @param expected number of confirmations that reduce the timeout to the minimum
     * @param minNanos minimum timeout
     * @param maxNanos maximum timeout
     * @param noticeNanos how long before the timeout to call {@code onNotice}
     * @param onNotice called before the timeout, and again if it is extended
     * @param onTimeout called on timeout
     */
    public Suspicion(
            EventLoop loop,
            String from,
            int expected,
            long minNanos,
            long maxNanos,
            long noticeNanos,
            Runnable onNotice,
            Runnable onTimeout) {
        this.loop = loop;
        this.accuser = from;
        this.expected = expected;
        this.minNanos = minNanos;
        this.maxNanos = maxNanos;
        this.noticeNanos = noticeNanos;
        this.onNotice = onNotice;
        this.onTimeout = onTimeout;
        this.startedAt = loop.nanoTime();
        suspectors.add(from);
        this.timer = loop.schedule(timeoutNanos(), onTimeout);
        this.notice = loop.schedule(timeoutNanos() - noticeNanos, this::notice);
    }

    /** The minimum timeout in a cluster of {@code nodes} nodes (section 9.1). */
    public static long shortestNanos(MemberlistConfig config, int nodes) {
        double scale = Math.max(1.0, StrictMath.log10(Math.max(1.0, nodes)));
        long thousandths = config.suspicion().multiplier() * (long) Math.floor(scale * 1000);
        long intervalNanos = config.probing().interval().toNanos();
        // In two parts, because the product would overflow with intervals of a few days.
        return intervalNanos / 1000 * thousandths + intervalNanos % 1000 * thousandths / 1000;
    }

    /** The maximum timeout in a cluster of {@code nodes} nodes. */
    public static long longestNanos(MemberlistConfig config, int nodes) {
        return config.suspicion().maxTimeoutMultiplier() * shortestNanos(config, nodes);
    }

    /**
     * The number of confirmations to wait for.
     *
     * <p>Go counts all nodes in its table, including those that have just left, and then waits for confirmations that
     * cannot arrive: if one of three nodes has just left, a crash is detected after 13 s instead of 6. Only nodes that
     * are alive can confirm, so only they are counted here.
     *
     * @param alive number of nodes alive before the suspicion, including this one and the suspect
     */
    public static int expectedConfirmations(SuspicionConfig config, int alive) {
        return alive - 2 < config.confirmations() ? 0 : config.confirmations();
    }

    /**
     * Counts a node that confirms the suspicion.
     *
     * @return true if this is new and should be forwarded
     */
    public boolean confirm(String from) {
        if (confirmations() >= expected || suspectors.contains(from)) {
            return false;
        }
        suspectors.add(from);
        restart();
        return true;
    }

    /** Reduces the number of expected confirmations, because fewer nodes are left that could confirm. */
    public void expectAtMost(int confirmations) {
        if (confirmations < expected) {
            expected = confirmations;
            restart();
        }
    }

    /**
     * Extends the timeout by a pause of this node, during which it could not receive a refutation; the part of the
     * pause before the suspicion does not count.
     */
    public void extend(long nanos) {
        startedAt += Math.min(nanos, loop.nanoTime() - startedAt);
        noticed = false;
        restart();
    }

    /** Stops the timeout, because the node has refuted or is known to be gone. */
    void cancel() {
        timer.cancel();
        notice.cancel();
    }

    /** The node that raised the suspicion. */
    public String accuser() {
        return accuser;
    }

    /** Whether fewer nodes than expected have confirmed so far. */
    public boolean lacksConfirmations() {
        return confirmations() < expected;
    }

    /** The whole timeout from the start of the suspicion, with the current number of confirmations. */
    long timeoutNanos() {
        if (expected < 1) {
            return minNanos;
        }
        double fraction = Math.min(1, StrictMath.log(confirmations() + 1.0) / StrictMath.log(expected + 1.0));
        double nanos = maxNanos - fraction * (maxNanos - minNanos);
        // StrictMath gives simulations the same result on every machine. Go rounds down to whole milliseconds; so does
        // this, to expire at the same time as Go nodes.
        return Math.max(minNanos, (long) Math.floor(nanos / NANOS_PER_MILLI) * NANOS_PER_MILLI);
    }

    public Inspection.RunningSuspicion inspect(String node, boolean undecided) {
        return new Inspection.RunningSuspicion(node, startedAt, timeoutNanos(), confirmations(), expected, undecided);
    }

    private void restart() {
        cancel();
        long restNanos = startedAt + timeoutNanos() - loop.nanoTime();
        if (!noticed) {
            restNanos = Math.max(restNanos, noticeNanos);
            notice = loop.schedule(restNanos - noticeNanos, this::notice);
        }
        timer = loop.schedule(restNanos, onTimeout);
    }

    private void notice() {
        noticed = true;
        onNotice.run();
    }

    private int confirmations() {
        return suspectors.size() - 1;
    }
}
