package io.gossip.serf.internal.member;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Outbox;
import io.gossip.serf.Cause;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.SerfConfig;
import io.gossip.wire.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Detects when most members fall silent at once, because then it is more likely that this node is cut off. Members that fell silent together
 * stay {@linkplain Member#suspected suspected} after they have failed, so that callers keep using the services they know. Two kinds of
 * members are not kept: those whose hosts refuse connections, because their processes have ended, and those that had already fallen silent
 * while the others still answered. Members that fall silent soon after they have joined stop counting when
 * another node joins, because a process that crashes again and again under new names would outnumber a small cluster.
 *
 * <p>Most members are silent if they outnumber this node and the members that it can reach. A node that is cut off probes slowly and needs
 * minutes to suspect everyone, so at first only the few members that have just answered its probes count as reachable. Once {@value #SAMPLE}
 * members have answered and no further one has fallen silent meanwhile, the loss is taken to be complete, and all that are not suspected
 * count. That takes a few probes in a cluster of any size. A minority hardly gets that far before it suspects a majority, because all its
 * nodes keep finding silent members.
 *
 * <p>The suspicion ends for each member when it returns. It ends for all others some time after the silent members have ceased to be most,
 * or after nodes have joined at two addresses that fell silent when the cut began: by then this node is connected again, and every live
 * member has announced itself. Other joins prove nothing, because nodes also start and restart on this side of a cut.
 */
public final class CutOffCheck {

    /** Members that fail within this time count as failed together. A large cluster needs this long to detect all failures. */
    private static final long TOGETHER_NANOS = 60_000_000_000L;

    /** A member is short-lived if it falls silent within this time after it has joined, and within half of this node's life. */
    private static final long SHORT_LIFE_NANOS = 120_000_000_000L;

    /** How long live members need to announce themselves. */
    private static final long RETURN_NANOS = 10_000_000_000L;

    /** How many members must answer to speak for all that are not suspected. */
    private static final int SAMPLE = 4;

    /** One may be a member on this side, which crashed when the cut began. */
    private static final int WITNESSES = 2;

    private static final Comparator<MemberRow> BY_LAST_ANSWER =
            (one, other) -> one.answeredAtNanos == other.answeredAtNanos
                    ? one.name.compareTo(other.name)
                    : Long.signum(one.answeredAtNanos - other.answeredAtNanos);

    private final boolean enabled;

    /** The shortest time between a member's last answer and its failure. */
    private final long fastestFailureNanos;

    private final EventLoop loop;
    private final Members members;
    private final Outbox outbox;

    /** Present members that do not answer. */
    private final Set<MemberRow> silent;

    /** Present members that are not suspected. Those that have not answered recently are removed when they are counted. */
    private final Set<MemberRow> answering;

    /** The first members that have answered a probe since any member last fell silent. */
    private final Set<String> sample = new HashSet<>();

    /** Members that have fallen silent and failed, and are no longer suspected. Old failures are removed at the next one. */
    private final Set<MemberRow> failed;

    /** Members that have failed together and stay suspected, in the order of their last answers. */
    private final NavigableSet<MemberRow> missed;

    /** Those of the silent and the missed members that do not count. */
    private final Set<MemberRow> replaced;

    /** The short-lived members that have fallen silent since the last join. */
    private final Set<MemberRow> shortLived;

    private final long startedAtNanos;

    /** The addresses that were silent when this node found that it is cut off. */
    private final Set<Address> behindTheCut = new HashSet<>();

    /** At how many of them a node has joined since. */
    private int witnesses;

    /** When most members were last found silent. */
    private long cutOffAtNanos;

    /** When enough witnesses had joined. */
    private long connectedAtNanos;

    public CutOffCheck(SerfConfig config, EventLoop loop, Members members, Outbox outbox) {
        MemberlistConfig memberlist = config.memberlist();
        this.enabled = config.keepWhenCutOff();
        this.fastestFailureNanos = memberlist.suspicion().multiplier()
                * memberlist.probing().interval().toNanos();
        this.loop = loop;
        this.members = members;
        this.outbox = outbox;
        this.silent = members.select(
                row -> members.isPresentOther(row) && row.suspected && !row.refused, new LinkedHashSet<>());
        this.answering = members.select(row -> mayAnswer(row) && hasAnswered(row), new LinkedHashSet<>());
        this.failed = members.select(row -> hasFailedSilently(row) && !row.suspected, new LinkedHashSet<>());
        this.missed = members.select(row -> hasFailedSilently(row) && row.suspected, new TreeSet<>(BY_LAST_ANSWER));
        this.shortLived = members.select(row -> row.shortLived && !row.replaced, new LinkedHashSet<>());
        this.replaced = members.select(
                row -> row.replaced
                        && row.suspected
                        && !row.refused
                        && (members.isPresentOther(row) || hasFailedSilently(row)),
                new HashSet<>());
        this.startedAtNanos = loop.nanoTime();
    }

    /** Called when a member that was not suspected turns out to be silent. */
    void fellSilent(MemberRow row) {
        long now = loop.nanoTime();
        row.shortLived = now - row.joinedAtNanos < Math.min(SHORT_LIFE_NANOS, (now - startedAtNanos) / 2);
        row.replaced = false;
        sample.clear();
    }

    /** Called when a member has failed. */
    void failed() {
        if (!enabled) {
            return;
        }
        long now = loop.nanoTime();
        failed.removeIf(row -> now - row.goneAtNanos >= TOGETHER_NANOS);
        long sinceLastAnswer = missed.isEmpty() ? Long.MAX_VALUE : now - missed.last().answeredAtNanos;
        for (MemberRow row : failed) {
            sinceLastAnswer = Math.min(sinceLastAnswer, now - row.answeredAtNanos);
        }
        List<MemberRow> together = new ArrayList<>();
        for (MemberRow row : failed) {
            if (sinceLastAnswer - (now - row.goneAtNanos) >= fastestFailureNanos) {
                together.add(row);
            }
        }
        if (isCutOff(missed.size()
                + (int) together.stream().filter(row -> !row.replaced).count())) {
            if (missed.isEmpty() || witnesses >= WITNESSES) {
                witnesses = 0;
                behindTheCut.clear();
                Stream.of(missed, together, silent)
                        .flatMap(Collection::stream)
                        .forEach(row -> behindTheCut.add(row.node().address()));
            }
            cutOffAtNanos = now;
            together.forEach(row -> suspect(row, true));
            loop.schedule(RETURN_NANOS, this::check); // the first estimate may be wrong
        }
    }

    /**
     * Whether most members are silent. Suspected members count before they have failed.
     *
     * @param together how many members have failed together
     */
    private boolean isCutOff(int together) {
        answering.removeIf(row -> !hasAnswered(row));
        int reachable = sample.size() < SAMPLE ? answering.size() : members.presentOthers() - silent.size();
        return together + silent.size() - replaced.size() > reachable + 1;
    }

    private static boolean hasFailedSilently(MemberRow row) {
        return row.status == MemberStatus.FAILED && !row.refused;
    }

    private boolean mayAnswer(MemberRow row) {
        return members.isPresentOther(row) && !row.suspected;
    }

    private boolean hasAnswered(MemberRow row) {
        return loop.nanoTime() - row.answeredAtNanos < fastestFailureNanos;
    }

    /** Called when a member has answered a probe. */
    public void answered(String name) {
        MemberRow row = members.get(name);
        if (row != null) {
            answered(row);
            if (sample.size() < SAMPLE) {
                sample.add(name);
            }
        }
    }

    private void answered(MemberRow row) {
        boolean wasMissed = missed.remove(row); // its place changes
        row.answeredAtNanos = loop.nanoTime();
        if (wasMissed) {
            missed.add(row);
        } else if (mayAnswer(row)) {
            answering.add(row);
        }
    }

    /** Called when a node has joined. */
    void joined(MemberRow row) {
        if (row.cause.reason() != Cause.Reason.RETURNED) {
            row.joinedAtNanos = loop.nanoTime();
        }
        for (MemberRow earlier : List.copyOf(shortLived)) {
            earlier.replaced = true;
            members.changed(earlier);
        }
        answered(row);
        if (behindTheCut.remove(row.node().address()) && ++witnesses == WITNESSES) {
            connectedAtNanos = loop.nanoTime();
            loop.schedule(RETURN_NANOS, this::check);
        }
    }

    /** Must be called periodically. Accepts that members have failed if they did not return after the node was connected again. */
    public void check() {
        long now = loop.nanoTime();
        if (isCutOff(missed.size())) {
            cutOffAtNanos = now;
        }
        if ((witnesses >= WITNESSES && now - connectedAtNanos >= RETURN_NANOS) || now - cutOffAtNanos >= RETURN_NANOS) {
            List.copyOf(missed).forEach(row -> suspect(row, false));
        }
    }

    private void suspect(MemberRow row, boolean suspected) {
        row.suspected = suspected;
        members.changed(row);
        outbox.changed();
    }
}
