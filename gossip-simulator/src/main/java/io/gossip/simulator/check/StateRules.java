package io.gossip.simulator.check;

import io.gossip.memberlist.Inspection.OpenProbe;
import io.gossip.memberlist.Node;
import io.gossip.simulator.SimulationListener.Kind;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How the state of a member may change in the table of a process. */
final class StateRules extends Rules {

    private static final long MILLI = 1_000_000;

    /** Nodes may reject higher incarnations as implausible. */
    private static final long PLAUSIBLE = 1L << 31;

    /** The highest incarnation of each member that this process has heard accused. */
    private final Map<String, Long> accused = new HashMap<>();

    /** The highest incarnation of each member that left, as far as this process knows. */
    private final Map<String, Long> left = new HashMap<>();

    /** Since when this process has pinged each name out of turn, without a break. */
    private final Map<String, Long> askedSince = new HashMap<>();

    StateRules(ObservedNode process, Checker checker) {
        super(process, checker);
    }

    @Override
    void changed(ReportedChange change) {
        if (change.isTakeOver()) {
            accused.remove(change.after().name());
            left.remove(change.after().name());
        } else {
            getsNoOlder(change);
            isRevivedByNewIncarnation(change);
        }
        followsProtocol(change);
        doesNotFailAfterLeaving(change);
        keepsItsName(change);
    }

    private void getsNoOlder(ReportedChange change) {
        Belief before = change.before();
        if (before == null) {
            return;
        }
        int order = Long.compare(change.after().incarnation(), before.node().incarnation());
        if (order < 0
                || (order == 0
                        && rank(change.after().state()) < rank(before.node().state()))) {
            violated(Safety.S1, "it sees " + change);
        }
    }

    /** At the same incarnation, the higher rank wins. */
    private static int rank(NodeState state) {
        return switch (state) {
            case ALIVE -> 0;
            case SUSPECT -> 1;
            case DEAD, LEFT -> 2;
        };
    }

    private void isRevivedByNewIncarnation(ReportedChange change) {
        Node after = change.after();
        long highest = accused.getOrDefault(after.name(), -1L);
        if (after.state() == NodeState.ALIVE && !change.aboutItself() && after.incarnation() <= highest) {
            violated(Safety.S2, "it sees " + change + ", although incarnation " + highest + " was accused");
        }
    }

    private void followsProtocol(ReportedChange change) {
        Belief before = change.before();
        Node after = change.after();
        boolean newer = before == null
                || change.isTakeOver()
                || after.incarnation() > before.node().incarnation();
        boolean allowed = switch (after.state()) {
            case ALIVE ->
                newer || (change.aboutItself() && before != null && before.isMember()) || isAboutRefusal(change);
            case SUSPECT ->
                before != null
                        && !change.aboutItself()
                        && (before.node().state() == NodeState.ALIVE || (before.isMember() && newer));
            case DEAD -> before != null && before.isMember();
            case LEFT -> before != null && before.node().state() != NodeState.LEFT && hasLeft(change);
        };
        if (!allowed) {
            violated(Safety.S3, "it sees " + change);
        }
    }

    /** Whether a host refuses connections, or no longer does, which does not change the state. */
    private static boolean isAboutRefusal(ReportedChange change) {
        Belief before = change.before();
        return before != null && change.changesNothing() && (change.kind() == Kind.REFUSED || before.refused());
    }

    /** Whether the node itself has announced that it leaves. */
    private boolean hasLeft(ReportedChange change) {
        NameHistory nameHistory = history().nameHistory(change.after().name());
        return change.aboutItself()
                || (nameHistory != null
                        && nameHistory.highestLeave() >= change.after().incarnation());
    }

    private void doesNotFailAfterLeaving(ReportedChange change) {
        Node after = change.after();
        if (after.state() == NodeState.LEFT) {
            left.merge(after.name(), after.incarnation(), Math::max);
        } else if (after.state() != NodeState.ALIVE && after.incarnation() <= left.getOrDefault(after.name(), -1L)) {
            violated(Safety.S19, "it sees " + change);
        }
        if (after.state() == NodeState.DEAD && process.hears(message -> isLeave(message, after.name()))) {
            violated(Safety.S19, "it sees " + change + ", although that node says that it leaves");
        }
    }

    private static boolean isLeave(Message message, String name) {
        return message instanceof Dead dead
                && dead.node().equals(name)
                && dead.from().equals(name);
    }

    /** A name becomes free when its node leaves, or after it has been dead or has not answered for the configured time. */
    private void keepsItsName(ReportedChange change) {
        Belief before = change.before();
        if (before == null || before.node().address().equals(change.after().address())) {
            return;
        }
        long reclaim = config().admission().deadNodeReclaim().toNanos();
        boolean free = switch (before.node().state()) {
            case ALIVE, SUSPECT -> false;
            case DEAD -> {
                long asked = askedSince.getOrDefault(change.after().name(), process.now());
                yield reclaim > 0
                        && (process.now() - before.sinceNanos() > reclaim || process.now() - asked >= reclaim);
            }
            case LEFT -> true;
        };
        if (!free) {
            violated(Safety.S20, "it sees " + change);
        }
    }

    @Override
    void forgotten(Belief last) {
        accused.remove(last.node().name());
        left.remove(last.node().name());
        long gone = process.now() - last.sinceNanos();
        long keep = keepNanos(last);
        if (last.isMember() || gone < keep) {
            violated(Safety.S3, last + " was removed after " + gone / MILLI + " ms instead of " + keep / MILLI + " ms");
        }
    }

    /** Members that left are kept for two push/pulls, so that nodes that gossip has missed learn about them. */
    private long keepNanos(Belief last) {
        long gone = config().gossip().toTheDead().toNanos();
        Budget budget = new Budget(config(), process.beliefs().size());
        long exchanges = budget.exchange().minus(config().streams().timeout()).toNanos();
        return last.node().state() == NodeState.LEFT ? Math.max(gone, exchanges) : gone;
    }

    @Override
    void stepped(Step step) {
        List<OpenProbe> pings = step.after().probesOutOfTurn();
        askedSince
                .keySet()
                .removeIf(name -> pings.stream().noneMatch(ping -> ping.node().equals(name)));
        pings.forEach(ping -> askedSince.putIfAbsent(ping.node(), ping.startedAtNanos()));
        if (!step.after().leaving() && step.after().state() != NodeState.ALIVE) {
            violated(Safety.S5, "its own state is " + step.after().state());
        }
        long incarnation = step.after().incarnation();
        if (incarnation < step.before().incarnation()) {
            violated(
                    Safety.S6,
                    "it is " + incarnation + " after " + step.before().incarnation());
        }
        if (step.droppedInput()) {
            return;
        }
        boolean refutes = !step.after().leaving() && !step.after().withdrawn();
        for (Message message : process.heard()) {
            if (message instanceof Suspect suspect && !suspect.refused()) {
                accused(suspect.node(), suspect.incarnation(), refutes, incarnation);
            } else if (message instanceof Dead dead) {
                accused(dead.node(), dead.incarnation(), refutes, incarnation);
            }
        }
    }

    /** S2 needs this only after the step: an announcement in the same packet may come before the accusation. */
    private void accused(String name, long incarnation, boolean refutes, long own) {
        if (refutes && name.equals(process.name()) && incarnation >= own && incarnation < PLAUSIBLE) {
            violated(Safety.S6, "it is " + own + " after an accusation of incarnation " + incarnation);
        }
        NameHistory nameHistory = history().nameHistory(name);
        if (nameHistory != null
                && process.beliefs().containsKey(name)
                && incarnation <= nameHistory.highestIncarnation()) {
            accused.merge(name, incarnation, Math::max);
        }
    }
}
