package io.gossip.simulator.check;

import io.gossip.memberlist.Node;
import io.gossip.simulator.SimulationListener.Kind;
import io.gossip.simulator.check.NameHistory.Announced;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.util.HashSet;
import java.util.Set;

/** What a process knows about the members is what they have announced, and what its events say. */
final class MemberRules extends Rules {

    MemberRules(ObservedNode process, Checker checker) {
        super(process, checker);
    }

    @Override
    void changed(ReportedChange change) {
        Node after = change.after();
        NameHistory nameHistory = history().nameHistory(after.name());
        if (nameHistory == null) {
            violated(Safety.S8, "it sees " + change);
        }
        knowsNoHigherIncarnation(after.name(), after.incarnation(), "sees");
        if (nameHistory == null || change.aboutItself()) {
            changesOnlyWithIncarnation(change);
        } else {
            hasAnnouncedContent(change, nameHistory);
        }
        followsFromEarlierEvents(change);
    }

    @Override
    void sent(ObservedPacket packet) {
        for (Message message : packet.messages()) {
            if (message instanceof Alive alive) {
                knowsNoHigherIncarnation(alive.node(), alive.incarnation(), "sends");
            } else if (message instanceof Suspect suspect) {
                knowsNoHigherIncarnation(suspect.node(), suspect.incarnation(), "sends");
            } else if (message instanceof Dead dead) {
                knowsNoHigherIncarnation(dead.node(), dead.incarnation(), "sends");
            }
        }
    }

    private void knowsNoHigherIncarnation(String name, long incarnation, String verb) {
        NameHistory nameHistory = history().nameHistory(name);
        // The announcements of an impostor are unknown.
        if (nameHistory != null && !nameHistory.hasImpostors() && incarnation > nameHistory.highestIncarnation()) {
            violated(
                    Safety.S4,
                    "it " + verb + " incarnation " + incarnation + " of '" + name + "', whose latest is "
                            + nameHistory.highestIncarnation());
        }
    }

    private void changesOnlyWithIncarnation(ReportedChange change) {
        Belief before = change.before();
        if (before != null
                && before.node().incarnation() == change.after().incarnation()
                && !hasSameContent(before, change.after())) {
            violated(Safety.S7, "it announces " + change.after() + " after " + before.node());
        }
    }

    private void hasAnnouncedContent(ReportedChange change, NameHistory nameHistory) {
        Belief before = change.before();
        Node after = change.after();
        if (change.kind() != Kind.SUSPECTED && change.kind() != Kind.LEFT) {
            if (!nameHistory.wasAnnounced(after)) {
                violated(Safety.S7, "it sees " + after + ", which was never announced");
            }
        } else if (before != null && !hasSameContent(before, after)) {
            violated(Safety.S7, "it sees " + after + " after " + before.node());
        }
    }

    private static boolean hasSameContent(Belief before, Node after) {
        return Announced.of(after).equals(Announced.of(before.node()));
    }

    private void followsFromEarlierEvents(ReportedChange change) {
        Node after = change.after();
        Node known = change.before() != null && change.before().isMember()
                ? change.before().node()
                : null;
        boolean fits = switch (change.kind()) {
            case JOINED -> known == null && after.state() == NodeState.ALIVE;
            case UPDATED -> known != null && !known.meta().equals(after.meta());
            case REANNOUNCED -> known != null && known.meta().equals(after.meta());
            case REFUSED -> known != null && change.changesNothing();
            case SUSPECTED -> known != null && after.state() == NodeState.SUSPECT;
            case LEFT -> known != null && !after.state().isMember();
        };
        if (!fits) {
            violated(Safety.S9, "it reports " + change.kind() + " for " + change);
        }
    }

    @Override
    void stepped(Step step) {
        int reported = process.beliefs().size();
        if (step.after().knownNodes() != reported) {
            violated(Safety.S9, "it knows " + step.after().knownNodes() + " nodes, and has reported " + reported);
        }
        if (step.changes().isEmpty()) {
            return;
        }
        int alive = 0;
        for (Belief belief : process.beliefs().values()) {
            alive += belief.node().state() == NodeState.ALIVE ? 1 : 0;
            Node actual = process.life().node().node(belief.node().name());
            if (actual == null || !ReportedChange.areEqual(belief.node(), actual)) {
                violated(Safety.S9, "it sees " + actual + ", and has reported " + belief.node());
            }
        }
        if (alive != process.life().node().aliveCount()) {
            violated(
                    Safety.S9,
                    "it counts " + process.life().node().aliveCount() + " alive nodes, and has reported " + alive);
        }
        if (step.changes().stream().anyMatch(change -> change.kind() == Kind.JOINED)) {
            areListedOnce();
        }
    }

    private void areListedOnce() {
        Set<String> names = new HashSet<>();
        for (Node member : process.life().node().members()) {
            if (!names.add(member.name())) {
                violated(Safety.S8, "'" + member.name() + "' is listed twice");
            }
        }
    }
}
