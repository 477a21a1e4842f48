package io.gossip.memberlist.internal.probe;

import io.gossip.memberlist.Inspection;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.PushPullInterval;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.wire.NodeState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Probes one node after another, in rounds that include every node once (SWIM, section 4.3; protocol reference,
 * sections 8.1 and 8.2).
 *
 * <p>If each node chose on its own, a member could go unprobed for many seconds. So the calendar says whose
 * {@linkplain MemberRing#inTurn turn} it is, and every member is probed once in each interval
 * ({@link Refinement#SHARED_SCHEDULE}). Nothing else in failure detection depends on the calendar: where clocks or member lists differ,
 * the choices are as independent as in SWIM.
 *
 * <p>There is one probe at a time. The next one starts an interval after the start of the last one, or at its end if it
 * took longer. A member that may have failed is probed {@linkplain #probeNow out of turn}.
 *
 * <p>Every interval has a probe, whereas memberlist skips some in a cluster of two or three. The probe of a member with
 * an unusable address or no name fails, so the member is declared dead. In memberlist it stays forever.
 */
public final class FailureDetector {

    /** Nodes that left are remembered for at least this many push/pull intervals. */
    private static final int EXCHANGES = 2;

    private final Probe.Tools tools;
    private final long intervalNanos;
    private final long reapAfterNanos;
    private final boolean sharesSchedule;
    private final MemberRing ring;
    private final MassFailure massFailure;
    private long turn;
    private long turnOfCalendar;
    private int probesSinceReaping;
    private @Nullable Probe running;

    private final Map<MemberEntry, Probe> outOfTurn = new HashMap<>();

    /** When members were last probed out of turn. Times older than an interval are dropped after each round. */
    private final Map<MemberEntry, Long> probedOutOfTurnAt = new HashMap<>();

    private @Nullable Timer nextProbe;

    public FailureDetector(Probe.Tools tools, RandomGenerator random) {
        this.tools = tools;
        this.intervalNanos = tools.config().probing().interval().toNanos();
        this.reapAfterNanos = tools.config().gossip().toTheDead().toNanos();
        this.sharesSchedule = tools.config().has(Refinement.SHARED_SCHEDULE);
        this.ring = new MemberRing(tools.config().name());
        this.massFailure = new MassFailure(tools, ring, target -> probeOutOfTurn(target, false));
        this.turn = random.nextInt();
        tools.table().listen(ring);
    }

    /**
     * Starts probing.
     *
     * @param offsetNanos delay of the first probe; random, so that the nodes of a cluster do not probe in step
     */
    public void start(long offsetNanos) {
        if (intervalNanos > 0) {
            nextProbe = loop().schedule(offsetNanos, this::probeNext);
            if (sharesSchedule) {
                tools.table().listen(massFailure);
            }
        }
    }

    public void stop() {
        massFailure.stop();
        Tasks.cancel(nextProbe);
        if (running != null) {
            running.cancel();
            running = null;
        }
        outOfTurn.values().forEach(Probe::cancel);
        outOfTurn.clear();
    }

    /** Probes a member immediately, unless that has already happened within the last interval or is not over yet. */
    public void probeNow(String name) {
        MemberEntry target = tools.table().get(name);
        if (intervalNanos > 0 && target != null && target != tools.table().self()) {
            probeOutOfTurn(target, true);
        }
    }

    private void probeOutOfTurn(MemberEntry target, boolean urgent) {
        if (target.state() != NodeState.ALIVE
                || outOfTurn.containsKey(target)
                || loop().nanoTime() - probedOutOfTurnAt.getOrDefault(target, target.knownSince) < intervalNanos) {
            return;
        }
        probedOutOfTurnAt.put(target, loop().nanoTime());
        long nanos = tools.health().stretch(intervalNanos);
        Probe probe = new Probe(tools, target, nanos, urgent, ended -> outOfTurn.remove(target));
        outOfTurn.put(target, probe);
        probe.start();
    }

    /** Ends the open probes without a verdict: this node was paused, so a missing ack proves nothing. */
    public void stalled() {
        if (running != null) {
            running.inconclusive();
        }
        List.copyOf(outOfTurn.values()).forEach(Probe::inconclusive);
    }

    public Inspection.@Nullable OpenProbe openProbe() {
        return running == null ? null : running.inspect();
    }

    public List<Inspection.OpenProbe> openProbesOutOfTurn() {
        Inspection.OpenProbe search = massFailure.openPing();
        return outOfTurn.isEmpty() && search == null
                ? List.of()
                : Stream.concat(outOfTurn.values().stream().map(Probe::inspect), Stream.ofNullable(search))
                        .toList();
    }

    private void probeNext() {
        long startedAt = loop().nanoTime();
        Runnable scheduleNext = () -> {
            running = null;
            long delay = startedAt + intervalNanos - loop().nanoTime();
            nextProbe = loop().schedule(Math.max(0, delay), this::probeNext);
        };
        MemberEntry target = nextTarget();
        if (target == null) {
            scheduleNext.run();
            return;
        }
        long stretched = tools.health().stretch(intervalNanos);
        if (stretched > intervalNanos) {
            tools.metrics().probeDegraded();
        }
        running = new Probe(tools, target, stretched, false, ended -> scheduleNext.run());
        running.start();
    }

    private @Nullable MemberEntry nextTarget() {
        if (probesSinceReaping++ >= ring.others()) {
            probesSinceReaping = 1;
            probedOutOfTurnAt.values().removeIf(at -> loop().nanoTime() - at >= intervalNanos);
            tools.table().reap(reapAfterNanos, forgetLeaversAfterNanos(), loop().nanoTime());
        }
        return ring.others() == 0 ? null : ring.inTurn(nextTurn());
    }

    /** A node with extended probes cannot keep up with the calendar, and takes the turns in order so that it skips no member. */
    private long nextTurn() {
        long before = turnOfCalendar;
        Instant now = loop().calendarTime();
        turnOfCalendar = (now.getEpochSecond() * 1_000_000_000L + now.getNano()) / intervalNanos;
        turn = sharesSchedule && tools.health().score() == 0 && turnOfCalendar != before ? turnOfCalendar : turn + 1;
        return turn;
    }

    /**
     * How long to remember nodes that left. A node that missed the leave message can only learn of it by push/pull from
     * a node that remembers it; otherwise it would take the leave for a failure.
     */
    private long forgetLeaversAfterNanos() {
        long exchange =
                PushPullInterval.nanos(tools.config().streams(), tools.table().size());
        return Math.max(reapAfterNanos, EXCHANGES * exchange);
    }

    private EventLoop loop() {
        return tools.loop();
    }
}
