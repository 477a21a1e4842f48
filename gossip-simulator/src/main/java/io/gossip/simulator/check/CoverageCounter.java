package io.gossip.simulator.check;

import io.gossip.memberlist.Inspection;
import io.gossip.memberlist.UserBroadcasts;
import io.gossip.simulator.SimulationListener.Kind;
import io.gossip.wire.Compound;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.NodeState;
import java.util.HashMap;
import java.util.Map;

/** Counts for the {@link Coverage} what a process does; it has no rules. */
final class CoverageCounter extends Rules {

    /** More tasks than wait for an application without problems. */
    private static final int MANY_TASKS = 50;

    /** The names under which messages are counted. */
    private final Map<Class<?>, String> messages = new HashMap<>();

    CoverageCounter(ObservedNode process, Checker checker) {
        super(process, checker);
    }

    @Override
    void changed(ReportedChange change) {
        Belief before = change.before();
        NodeState after = change.after().state();
        if (change.aboutItself()) {
            countIf(change.kind() == Kind.REANNOUNCED, "refuted");
        } else if (before != null && change.isTakeOver()) {
            count("edge " + before.node().state() + " taken over");
        } else if (before == null || before.node().state() != after) {
            count("edge " + (before == null ? "UNKNOWN" : before.node().state()) + " " + after);
        }
        countIf(change.kind() == Kind.REFUSED, "host refuses");
        countIf(after == NodeState.DEAD && !process.hearsOfDeath(change.after().name()), "suspicion ran out");
    }

    @Override
    void forgotten(Belief last) {
        count("forgotten " + last.node().state());
    }

    @Override
    void sent(ObservedPacket packet) {
        countIf(packet.messages().size() == Compound.MAX_PARTS, "packet with 255 messages");
        countIf(packet.raw().bytes().length >= config().gossip().packetSize(), "full packet");
        for (Message message : packet.messages()) {
            count(messages.computeIfAbsent(message.getClass(), type -> "message " + type.getSimpleName()));
        }
    }

    @Override
    void stepped(Step step) {
        for (ObservedPacket packet : step.received()) {
            countIf(packet.messages().size() == Compound.MAX_PARTS, "255 messages read");
            countIf(packet.rejected() > 0, "unreadable packet");
        }
        Inspection before = step.before();
        Inspection after = step.after();
        countIf(after.healthScore() > before.healthScore(), "health worse");
        countIf(after.healthScore() < before.healthScore(), "health better");
        countIf(
                after.unansweredQuestions() > before.unansweredQuestions()
                        && after.unansweredQuestions() == config().input().handoffQueueDepth(),
                "application overloaded");
        countIf(
                after.queuedBroadcasts() > before.queuedBroadcasts()
                        && process.life().waitingBroadcasts() == UserBroadcasts.MAX_WAITING,
                "no room for a broadcast");
        countIf(
                after.knownNodes() == config().admission().maxMembers() && process.hears(this::announcesUnknownNode),
                "no room for a node");
        countIf(
                process.life().application().stream()
                        .anyMatch(application -> application.dispatcher().waiting() > MANY_TASKS),
                "many tasks for an application");
        countIf(
                !after.suspicions().equals(before.suspicions())
                        && after.suspicions().stream().anyMatch(suspicion -> suspicion.confirmations() > 0),
                "suspicion confirmed");
    }

    private boolean announcesUnknownNode(Message message) {
        return message instanceof Alive alive && !process.beliefs().containsKey(alive.node());
    }

    private void countIf(boolean happened, String what) {
        if (happened) {
            count(what);
        }
    }
}
