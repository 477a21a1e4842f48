package io.gossip.simulator.check;

import io.gossip.memberlist.Inspection;
import io.gossip.memberlist.Inspection.OpenProbe;
import io.gossip.memberlist.Inspection.RunningSuspicion;
import io.gossip.memberlist.Node;
import io.gossip.simulator.SimulationListener.Kind;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** How a process suspects members, and declares them dead. */
final class SuspicionRules extends Rules {

    private static final long MILLI = 1_000_000;

    /** Timeouts are rounded to milliseconds. */
    private static final long ROUNDING = 5 * MILLI;

    /** Logarithms are rounded to thousandths. */
    private static final double ROUNDING_SHARE = 0.002;

    /** When a suspicion began, the size of the cluster at that time, and how late the process had been in all until then. */
    private record Begin(long atNanos, int fewestNodes, int mostNodes, long lateNanos) {}

    private record Objection(String member, Safety rule, String seen) {}

    private final Map<String, Begin> begins = new HashMap<>();
    private final Map<String, Set<String>> accusers = new HashMap<>();
    private final Lateness lateness = new Lateness(process, Lateness::working);

    /** Violations by the changes of this step. A member may end at once if its name goes to a successor, which S20 checks. */
    private final List<Objection> objections = new ArrayList<>();

    SuspicionRules(ObservedNode process, Checker checker) {
        super(process, checker);
    }

    @Override
    void changed(ReportedChange change) {
        String name = change.after().name();
        if (change.kind() == Kind.SUSPECTED) {
            boolean toldByStranger = isToldByStranger(message -> message instanceof Suspect suspect
                    && !suspect.refused()
                    && suspect.node().equals(name));
            hasReason(change, NameHistory::suspected, toldByStranger || probedInVain(name), "probed it in vain");
        } else if (change.after().state() == NodeState.DEAD && !change.aboutItself()) {
            boolean toldByStranger = isToldByStranger(
                    message -> message instanceof Dead dead && dead.node().equals(name));
            hasReason(
                    change,
                    NameHistory::dead,
                    toldByStranger || hadItsTime(change),
                    "suspected it for the shortest time");
            followsSuspicion(change);
        }
    }

    /**
     * A refused connection is no reason to suspect a member, or to declare it dead sooner. The first process to do so needs a reason of its
     * own, and all others may follow it.
     */
    private void hasReason(
            ReportedChange change, Function<NameHistory, Set<Long>> justified, boolean hasItsOwn, String reason) {
        NameHistory nameHistory = history().nameHistory(change.after().name());
        if (nameHistory == null) {
            return;
        }
        Set<Long> incarnations = justified.apply(nameHistory);
        if (hasItsOwn) {
            incarnations.add(change.after().incarnation());
        } else if (!incarnations.contains(change.after().incarnation())) {
            objectTo(change, Safety.S34, " at " + process.now() + ", and no node has " + reason);
        }
    }

    /** Nodes outside the cluster may say anything. */
    private boolean isToldByStranger(Predicate<Message> what) {
        return process.received().stream()
                .filter(packet -> history().at(packet.raw().from()) == null)
                .anyMatch(packet -> packet.messages().stream().anyMatch(what));
    }

    private boolean probedInVain(String name) {
        Inspection last = process.last();
        return last != null
                && last.probes().stream()
                        .filter(probe -> probe.node().equals(name))
                        .anyMatch(probe -> process.now() - probe.startedAtNanos() >= atLeast(probe.intervalNanos()));
    }

    private boolean hadItsTime(ReportedChange change) {
        Belief before = change.before();
        Begin begin = begins.get(change.after().name());
        return before != null
                && begin != null
                && before.node().state() == NodeState.SUSPECT
                && process.now() - before.sinceNanos()
                        >= atLeast(new Budget(config(), begin.fewestNodes)
                                .shortestSuspicion()
                                .toNanos());
    }

    /** How long a time must be at least, given that clocks drift and timeouts are rounded. */
    private static long atLeast(long nanos) {
        return (long) (nanos * (1 - ROUNDING_SHARE)) - ROUNDING - Lateness.drift(nanos);
    }

    private void followsSuspicion(ReportedChange change) {
        Node after = change.after();
        NameHistory nameHistory = history().nameHistory(after.name());
        if (nameHistory != null && nameHistory.highestSuspicion() < after.incarnation()) {
            objectTo(change, Safety.S12, ", and no node has suspected that");
        }
        Belief before = change.before();
        if (before == null || process.hearsOfDeath(after.name())) {
            return;
        }
        if (before.node().state() == NodeState.ALIVE) {
            objectTo(change, Safety.S12, ", and has received no message about that");
        } else if (before.node().state() == NodeState.SUSPECT) {
            RunningSuspicion suspicion = process.last() == null ? null : find(process.last(), after.name());
            if (suspicion == null || process.now() - suspicion.startedAtNanos() < suspicion.timeoutNanos()) {
                objectTo(change, Safety.S10, " at " + process.now() + ", during " + suspicion);
            }
        }
    }

    private void objectTo(ReportedChange change, Safety rule, String why) {
        objections.add(new Objection(change.after().name(), rule, "it sees " + change + why));
    }

    @Override
    void stepped(Step step) {
        for (Objection objection : objections) {
            if (step.changes().stream()
                    .noneMatch(change ->
                            change.isTakeOver() && change.after().name().equals(objection.member))) {
                violated(objection.rule, objection.seen);
            }
        }
        objections.clear();
        if (step.after().suspicions().isEmpty()) {
            begins.clear();
            accusers.clear();
            lateness.clear();
            return;
        }
        accusers.keySet().removeIf(name -> find(step.after(), name) == null);
        for (RunningSuspicion suspicion : step.after().suspicions()) {
            String name = suspicion.node();
            RunningSuspicion earlier = step.changed(name) ? null : find(step.before(), name);
            Belief belief = process.beliefs().get(name);
            if (belief == null || belief.node().state() != NodeState.SUSPECT) {
                violated(Safety.S10, suspicion + " runs for " + belief);
            } else {
                hasTheRightTimeout(step, suspicion, earlier, belief);
                endsInTime(suspicion);
            }
            hasIndependentConfirmations(step, suspicion, earlier);
        }
    }

    private void hasTheRightTimeout(
            Step step, RunningSuspicion suspicion, @Nullable RunningSuspicion earlier, Belief belief) {
        int fewest = Math.min(step.before().knownNodes(), step.after().knownNodes());
        int most = Math.max(step.before().knownNodes(), step.after().knownNodes());
        Begin begin = begins.get(suspicion.node());
        if (earlier == null || begin == null) {
            begin = new Begin(belief.sinceNanos(), fewest, most, Lateness.late(process));
        } else if (suspicion.undecided() && suspicion.startedAtNanos() == process.now()) {
            // While the application decides about the suspect, the suspicion starts again each time it expires.
            begin = new Begin(
                    process.now(),
                    Math.min(begin.fewestNodes, fewest),
                    Math.max(begin.mostNodes, most),
                    Lateness.late(process));
        } else if (suspicion.equals(earlier)) {
            return;
        }
        begins.put(suspicion.node(), begin);
        long shortest = (long) (timeout(begin.fewestNodes, suspicion) * (1 - ROUNDING_SHARE)) - ROUNDING;
        long longest = (long) (timeout(begin.mostNodes, suspicion) * (1 + ROUNDING_SHARE)) + ROUNDING;
        if (suspicion.timeoutNanos() < shortest || suspicion.timeoutNanos() > longest) {
            violated(Safety.S10, suspicion + " should take " + shortest / MILLI + " to " + longest / MILLI + " ms");
        }
        long paused = Lateness.late(process) - begin.lateNanos;
        long postponed = suspicion.startedAtNanos() - begin.atNanos;
        if (postponed < 0 || postponed > paused + slack(suspicion)) {
            violated(
                    Safety.S10, suspicion + " should start at " + begin.atNanos + ", or up to " + paused + " ns later");
        }
    }

    /** Lifeguard's formula: each confirmation shortens the timeout. */
    private double timeout(int nodes, RunningSuspicion suspicion) {
        Budget budget = new Budget(config(), nodes);
        double min = budget.shortestSuspicion().toNanos();
        double max = budget.longestSuspicion().toNanos();
        if (suspicion.expected() < 1) {
            return min;
        }
        double share = StrictMath.log(suspicion.confirmations() + 1) / StrictMath.log(suspicion.expected() + 1);
        return Math.max(min, max - (max - min) * share);
    }

    private void endsInTime(RunningSuspicion suspicion) {
        boolean isDue = process.now() - suspicion.startedAtNanos() > suspicion.timeoutNanos();
        // If it was confirmed late, there is still time for an answer, and again after each pause, which moves its
        // start.
        long answer = config().probing().timeout().toNanos();
        if (lateness.of(List.of(suspicion.node(), suspicion.startedAtNanos()), isDue) > answer + slack(suspicion)) {
            violated(Safety.S10, suspicion + " still runs at " + process.now());
        }
    }

    private static long slack(RunningSuspicion suspicion) {
        return ROUNDING + Lateness.drift(suspicion.timeoutNanos());
    }

    /** Each node other than the suspect and the first accuser counts once; push/pulls do not count. */
    private void hasIndependentConfirmations(
            Step step, RunningSuspicion suspicion, @Nullable RunningSuspicion earlier) {
        String name = suspicion.node();
        if (earlier == null) {
            accusers.remove(name);
        }
        Set<String> known = accusers.computeIfAbsent(name, suspect -> new HashSet<>());
        int before = known.size();
        for (Message message : process.heard()) {
            if (message instanceof Suspect suspect && isAgainst(name, suspect)) {
                known.add(suspect.from());
            }
        }
        // One of the accusers heard at the beginning is the first, no matter which.
        int allowed = earlier == null ? Math.max(0, known.size() - 1) : earlier.confirmations() + known.size() - before;
        boolean byOwnProbe =
                suspicion.confirmations() > allowed && ownProbeEnded(step, name) && !known.contains(process.name());
        if (byOwnProbe || known.isEmpty()) { // without an accuser, it was its own probe or a push/pull
            known.add(process.name());
            allowed += byOwnProbe ? 1 : 0;
        }
        if (suspicion.confirmations() > allowed) {
            violated(Safety.S11, suspicion + " should have up to " + allowed + " confirmations, by some of " + known);
        }
    }

    private boolean isAgainst(String name, Suspect suspect) {
        Belief belief = process.beliefs().get(name);
        return !suspect.refused()
                && suspect.node().equals(name)
                && !suspect.from().equals(name)
                && belief != null
                && suspect.incarnation() >= belief.node().incarnation();
    }

    private static boolean ownProbeEnded(Step step, String name) {
        List<OpenProbe> after = step.after().probes();
        return step.before().probes().stream()
                .filter(before -> before.node().equals(name))
                .anyMatch(before -> after.stream().noneMatch(open -> open.sequence() == before.sequence()));
    }

    private static @Nullable RunningSuspicion find(Inspection inspection, String name) {
        for (RunningSuspicion suspicion : inspection.suspicions()) {
            if (suspicion.node().equals(name)) {
                return suspicion;
            }
        }
        return null;
    }
}
