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
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Detects when most members fall silent at once, because then it is more likely that this node is cut off. Members that fell silent together
 * stay {@linkplain Member#suspected suspected} after they have failed, so that callers keep using the services they know. Two kinds of
 * members are not kept: those whose hosts refuse connections, because their processes have ended, and those that had already fallen silent
 * while the others still answered.
 *
 * <p>Jobs that end without leaving, or a process that keeps crashing under new names, would outnumber a small cluster. They are
 * <em>short-lived</em>: they fall silent soon after they have joined. So do the members of a new deployment in a real cut, but then no
 * others follow them. Short-lived members therefore stop counting when a new node joins after they have fallen silent. The next batch of
 * jobs is then expected: for each of those members, the next short-lived one with the same tags does not count at all. Without the tags and
 * the number, the jobs would hide a cut that follows the deployment of a service.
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

    /** What has become of a member. */
    private enum State {
        /** Present, and not suspected. */
        TRUSTED,
        /** Present, but it does not answer. */
        SILENT,
        /** It has fallen silent and failed, and callers have dropped it. */
        FAILED,
        /** It has failed together with most others, and stays suspected. */
        KEPT,
        /** It has left, or its host refuses connections. This node has no part in the check either. */
        IRRELEVANT
    }

    private final boolean enabled;

    /** The shortest time between a member's last answer and its failure. */
    private final long fastestFailureNanos;

    private final EventLoop loop;
    private final Members members;
    private final Outbox outbox;

    /** The members in each state. Sets spare a mass failure from reading all lost members for each further one. */
    private final Set<MemberRow> silent;

    private final Set<MemberRow> kept;

    /** Old failures are removed from it. */
    private final Set<MemberRow> failed;

    /** The trusted members. Those that have not answered recently are removed when they are counted. */
    private final Set<MemberRow> answering;

    /** The silent and the kept members that do not count. */
    private final Set<MemberRow> uncounted;

    /** The first members that have answered a probe since any member last fell silent. */
    private final Set<String> sample = new HashSet<>();

    private final long startedAtNanos;

    /** The addresses that were silent when this node found that it is cut off. */
    private final Set<Address> behindTheCut = new HashSet<>();

    /** At how many of them a node has joined since. */
    private int witnesses;

    /** The short-lived members that have fallen silent since a new node last joined. */
    private final Set<MemberRow> shortLived = new LinkedHashSet<>();

    /** The tags of each member of the last batch that has not had a successor yet. */
    private final List<Map<String, String>> expected = new ArrayList<>();

    /** The latest answer of a member that has been kept. */
    private long keptAnsweredAtNanos;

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
        this.silent = members.select(row -> stateOf(row) == State.SILENT, new LinkedHashSet<>());
        this.kept = members.select(row -> stateOf(row) == State.KEPT, new LinkedHashSet<>());
        this.failed = members.select(row -> stateOf(row) == State.FAILED, new LinkedHashSet<>());
        this.uncounted = members.select(row -> !row.counts && row.suspected && isLost(row), new HashSet<>());
        this.answering = members.select(this::isAnswering, new HashSet<>());
        this.startedAtNanos = loop.nanoTime();
    }

    private State stateOf(MemberRow row) {
        if (members.isPresentOther(row) && !row.suspected) {
            return State.TRUSTED;
        } else if (members.isPresentOther(row) && !row.refused) {
            return State.SILENT;
        } else if (row.status == MemberStatus.FAILED && !row.refused) {
            return row.suspected ? State.KEPT : State.FAILED;
        }
        return State.IRRELEVANT;
    }

    /** Called when a member that was not suspected turns out to be silent. */
    void fellSilent(MemberRow row) {
        long now = loop.nanoTime();
        row.counts = true;
        if (now - row.joinedAtNanos < Math.min(SHORT_LIFE_NANOS, (now - startedAtNanos) / 2)) {
            shortLived.add(row);
            row.counts = !expected.remove(row.tags());
        }
        sample.clear();
    }

    /** Called when a member has failed. */
    void failed() {
        if (!enabled) {
            return;
        }
        long now = loop.nanoTime();
        failed.removeIf(row -> now - row.goneAtNanos >= TOGETHER_NANOS);
        long lastAnswer = kept.isEmpty() ? startedAtNanos : keptAnsweredAtNanos;
        for (MemberRow row : failed) {
            lastAnswer += Math.max(0, row.answeredAtNanos - lastAnswer);
        }
        long earliestFailure = lastAnswer + fastestFailureNanos;
        List<MemberRow> together = failed.stream()
                .filter(row -> row.goneAtNanos - earliestFailure >= 0)
                .toList();
        if (isCutOff(together.stream().filter(row -> row.counts).count())) {
            if (kept.isEmpty() || witnesses >= WITNESSES) {
                witnesses = 0;
                behindTheCut.clear();
                Stream.of(kept, together, silent)
                        .flatMap(Collection::stream)
                        .forEach(row -> behindTheCut.add(row.node().address()));
            }
            cutOffAtNanos = now;
            keptAnsweredAtNanos = lastAnswer;
            together.forEach(row -> suspect(row, true));
            loop.schedule(RETURN_NANOS, this::check); // the first estimate may be wrong
        }
    }

    /**
     * Whether most members are silent. Suspected members count before they have failed.
     *
     * @param together how many members have failed together and are not kept yet
     */
    private boolean isCutOff(long together) {
        answering.removeIf(row -> !isAnswering(row));
        int reachable = sample.size() < SAMPLE ? answering.size() : members.presentOthers() - silent.size();
        return together + kept.size() + silent.size() - uncounted.size() > reachable + 1;
    }

    private boolean isLost(MemberRow row) {
        return stateOf(row) != State.TRUSTED && stateOf(row) != State.IRRELEVANT;
    }

    private boolean isAnswering(MemberRow row) {
        return stateOf(row) == State.TRUSTED && loop.nanoTime() - row.answeredAtNanos < fastestFailureNanos;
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
        row.answeredAtNanos = loop.nanoTime();
        if (isAnswering(row)) {
            answering.add(row);
        }
    }

    /** Called when a node has joined. */
    void joined(MemberRow row) {
        if (row.cause.reason() != Cause.Reason.RETURNED) {
            row.joinedAtNanos = loop.nanoTime();
            endBatch();
        }
        answered(row);
        if (behindTheCut.remove(row.node().address()) && ++witnesses == WITNESSES) {
            connectedAtNanos = loop.nanoTime();
            loop.schedule(RETURN_NANOS, this::check);
        }
    }

    private void endBatch() {
        shortLived.removeIf(row -> !isLost(row) || members.get(row.name) != row);
        if (!shortLived.isEmpty()) {
            expected.clear();
        }
        for (MemberRow row : shortLived) {
            expected.add(row.tags());
            row.counts = false;
            members.changed(row);
        }
        shortLived.clear();
    }

    /** Must be called periodically. Accepts that members have failed if they did not return after the node was connected again. */
    public void check() {
        long now = loop.nanoTime();
        if (isCutOff(0)) {
            cutOffAtNanos = now;
        }
        if ((witnesses >= WITNESSES && now - connectedAtNanos >= RETURN_NANOS) || now - cutOffAtNanos >= RETURN_NANOS) {
            List.copyOf(kept).forEach(row -> suspect(row, false));
        }
    }

    private void suspect(MemberRow row, boolean suspected) {
        row.suspected = suspected;
        members.changed(row);
        outbox.changed();
    }
}
