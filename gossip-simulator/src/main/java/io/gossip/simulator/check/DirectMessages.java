package io.gossip.simulator.check;

import io.gossip.memberlist.Inspection;
import io.gossip.memberlist.Inspection.RunningSuspicion;
import io.gossip.memberlist.Node;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Recognizes news that a process sends to a single node and for a reason, instead of gossiping it: each reason allows it once. */
final class DirectMessages {

    private record Told(InetSocketAddress receiver, Message news) {}

    private record Question(String suspect, boolean toSuspect) {}

    private static final long ROUNDING = 1_000_000;
    private static final int SMALL_CLUSTER = 16;

    private final ObservedNode process;
    private final Function<String, @Nullable NameHistory> nameHistories;
    private final Consumer<String> coverage;

    /** The packets read in this step that were answered already, by a correction or an objection. */
    private final Set<ObservedPacket> corrected = new HashSet<>();

    private final Set<ObservedPacket> objectedTo = new HashSet<>();

    /** What the process has told nodes in this step because of a claim or a dispute. */
    private final Set<Told> settled = new HashSet<>();

    /** When the suspicion ends about which the process asked last. */
    private final Map<Question, Long> asked = new HashMap<>();

    /** The last death after which the process told another node with the same name, by name. */
    private final Map<String, Belief> succeeded = new HashMap<>();

    private final Map<Told, Integer> ownAnnouncements = new HashMap<>();
    private final Map<Told, Integer> shortcuts = new HashMap<>();

    DirectMessages(
            ObservedNode process, Function<String, @Nullable NameHistory> nameHistories, Consumer<String> coverage) {
        this.process = process;
        this.nameHistories = nameHistories;
        this.coverage = coverage;
    }

    /** Answers are sent in the step that reads their reason, or never. */
    void stepped() {
        corrected.clear();
        objectedTo.clear();
        settled.clear();
    }

    /** Another node with this name may be suspected at the same incarnation. */
    void forget(String name) {
        shortcuts
                .keySet()
                .removeIf(told ->
                        told.news instanceof Suspect suspect && suspect.node().equals(name));
    }

    boolean contains(ObservedPacket packet, Message message) {
        List<Message> messages = packet.messages();
        Message first = messages.get(0);
        if (messages.size() == 2 && first instanceof Ping ping) {
            // Lifeguard's buddy system: each ping to a suspect carries the suspicion.
            return message instanceof Suspect suspicion && ping.node().equals(suspicion.node());
        } else if (messages.size() == 2 && first instanceof Suspect question && messages.get(1) instanceof Ping ping) {
            return packet.isLate() || isLastQuestion(question, ping.node().equals(question.node()));
        } else if (messages.size() == 1 && first instanceof Alive answer) {
            return packet.isLate()
                    || isCorrection(packet, answer)
                    || greetsSuccessor(packet, answer)
                    || isDisputed(packet, answer)
                    || isOwnAnnouncement(packet, answer.node(), answer)
                    || isShortcut(packet, answer.node(), answer);
        } else if (messages.size() == 1 && first instanceof Dead leave && leave.isLeave()) {
            return isOwnAnnouncement(packet, leave.node(), leave);
        }
        return messages.size() == 1
                && first instanceof Suspect suspicion
                && (tellsClaimant(packet, suspicion)
                        || isObjection(packet, suspicion)
                        || isShortcut(packet, suspicion.from(), suspicion));
    }

    /** A node that has just answered to the name of a member, at another address, is told what it must refute. */
    private boolean tellsClaimant(ObservedPacket packet, Suspect objection) {
        Belief owner = process.beliefs().get(objection.node());
        Inspection before = process.last();
        return objection.from().equals(process.name())
                && owner != null
                && !owner.node().address().socketAddress().equals(packet.raw().to())
                && before != null
                && before.probesOutOfTurn().stream()
                        .anyMatch(ping -> ping.node().equals(objection.node()) && hasEnded(ping))
                && isFirstInStep(packet, objection);
    }

    private boolean hasEnded(Inspection.OpenProbe ping) {
        return process.life().node().inspect().probes().stream().noneMatch(open -> open.sequence() == ping.sequence());
    }

    private boolean isFirstInStep(ObservedPacket packet, Message message) {
        return settled.add(new Told(packet.raw().to(), message));
    }

    /** A process announces itself to a node to which it has just given the name of another. */
    private boolean greetsSuccessor(ObservedPacket packet, Alive own) {
        return own.node().equals(process.name())
                && process.changes().stream()
                        .anyMatch(change -> change.isTakeOver()
                                && change.after()
                                        .address()
                                        .socketAddress()
                                        .equals(packet.raw().to()))
                && isFirstInStep(packet, own)
                && counted("announcement sent to a successor");
    }

    /**
     * A node that has used an incarnation twice, in different runs, is shown what this process knows of it, once for each state that
     * differs. States travel over streams, whose content the checker does not see, so the true bound that it can check is once for each
     * step.
     */
    private boolean isDisputed(ObservedPacket packet, Alive known) {
        NameHistory nameHistory = nameHistories.apply(known.node());
        return known.address().socketAddress().equals(packet.raw().to())
                && nameHistory != null
                && nameHistory.usedTwice(known.incarnation())
                && isFirstInStep(packet, known);
    }

    /** In a large cluster, a process sends each of its own suspicions and refutations once to each member. */
    private boolean isShortcut(ObservedPacket packet, String author, Message message) {
        return author.equals(process.name())
                && process.life().node().inspect().knownNodes() > SMALL_CLUSTER
                && isFirst(shortcuts, packet, message)
                && counted("suspicion or refutation sent to all");
    }

    /**
     * A process with Serf sends each of its own announcements, and that it has left, once to each member.
     */
    private boolean isOwnAnnouncement(ObservedPacket packet, String node, Message message) {
        return node.equals(process.name())
                && process.life().serf().isPresent()
                && isFirst(ownAnnouncements, packet, message);
    }

    /** A crashed member and its successor may have the same address. */
    private boolean isFirst(Map<Told, Integer> told, ObservedPacket packet, Message message) {
        InetSocketAddress receiver = packet.raw().to();
        int times = told.merge(new Told(receiver, message), 1, Integer::sum);
        return times == 1 || times <= membersAt(receiver);
    }

    private long membersAt(InetSocketAddress address) {
        return process.life().node().members().stream()
                .filter(member -> member.address().socketAddress().equals(address))
                .count();
    }

    /** Before it declares a suspect dead, a process asks it and another node at most once, when there is just enough time for an answer. */
    private boolean isLastQuestion(Suspect question, boolean toSuspect) {
        long notice = process.life().config().probing().timeout().toNanos() + ROUNDING;
        for (RunningSuspicion suspicion : process.life().node().inspect().suspicions()) {
            if (suspicion.node().equals(question.node())) {
                Long end = suspicion.startedAtNanos() + suspicion.timeoutNanos();
                return process.now() >= end - notice
                        && !end.equals(asked.put(new Question(question.node(), toSuspect), end))
                        && counted("asked before declaring a member dead");
            }
        }
        return false;
    }

    /**
     * A node that is accused although it has refuted corrects its accuser. A node that is asked about another one, and accuses that of
     * what it has refuted, is corrected by the one it asks. Both happen at once, and once for each packet.
     */
    private boolean isCorrection(ObservedPacket packet, Alive answer) {
        Node known = process.life().node().node(answer.node());
        if (known == null || known.state() != NodeState.ALIVE || known.incarnation() != answer.incarnation()) {
            return false;
        }
        boolean own = answer.node().equals(process.name());
        for (ObservedPacket read : process.received()) {
            if (read.raw().from().equals(packet.raw().to()) && ((own && accuses(read, answer)) || asks(read, answer))) {
                counted(own ? "refutation sent to the accuser" : "correction sent");
                return corrected.add(read);
            }
        }
        return false;
    }

    /** Whether the sender itself accuses this process; nodes that pass on an accusation are not corrected. */
    private boolean accuses(ObservedPacket read, Alive answer) {
        return read.messages().stream()
                .map(message -> refutedAccuser(message, answer))
                .anyMatch(accuser -> accuser != null && isFrom(accuser, read));
    }

    /** Whether the sender accuses a node, and then pings. */
    private boolean asks(ObservedPacket read, Alive answer) {
        boolean accused = false;
        for (Message message : read.messages()) {
            accused |= refutedAccuser(message, answer) != null;
            if (message instanceof Ping ping && accused) {
                return isFrom(ping.sourceNode(), read);
            }
        }
        return false;
    }

    /** The accuser, if the message is an accusation that the answer refutes; otherwise null. */
    private static @Nullable String refutedAccuser(Message message, Alive answer) {
        if (message instanceof Suspect suspect && isRefuted(suspect.node(), suspect.incarnation(), answer)) {
            return suspect.from();
        }
        return message instanceof Dead dead && isRefuted(dead.node(), dead.incarnation(), answer) ? dead.from() : null;
    }

    private static boolean isRefuted(String accused, long incarnation, Alive answer) {
        return accused.equals(answer.node()) && incarnation < answer.incarnation();
    }

    private boolean isFrom(String sender, ObservedPacket read) {
        Belief known = process.beliefs().get(sender);
        return known != null
                && known.node().address().socketAddress().equals(read.raw().from());
    }

    /** A node that is gone, but sends or wants its name back, is told what it must refute. */
    private boolean isObjection(ObservedPacket packet, Suspect objection) {
        Belief gone = process.beliefs().get(objection.node());
        boolean own = objection.from().equals(process.name());
        if (own && packet.isLate()) {
            return true;
        }
        if (gone == null || gone.isMember()) {
            return false;
        }
        return gone.node().address().socketAddress().equals(packet.raw().to())
                ? own && answersAnnouncement(gone, objection)
                : tellsSuccessor(gone, packet);
    }

    /** The node announces itself with an old incarnation, and has just started or gets no gossip any more: once for each packet. */
    private boolean answersAnnouncement(Belief gone, Suspect objection) {
        // Older packets of a node that died recently may still arrive; only nodes that have just started announce 1.
        long latest = getsGossip(gone) ? 1 : objection.incarnation();
        for (ObservedPacket read : process.received()) {
            if (read.messages().stream().anyMatch(message -> announces(message, gone.node(), latest))) {
                counted("objection sent");
                return objectedTo.add(read);
            }
        }
        return false;
    }

    private static boolean announces(Message message, Node gone, long latest) {
        return message instanceof Alive alive
                && alive.node().equals(gone.name())
                && alive.address().equals(gone.address())
                && alive.incarnation() <= latest;
    }

    /** Nodes gossip to members and to the recently dead, which may be alive; never to those that left. */
    private boolean getsGossip(Belief gone) {
        long toTheDead = process.life().config().gossip().toTheDead().toNanos();
        return gone.node().state() == NodeState.DEAD && process.now() - gone.sinceNanos() <= toTheDead;
    }

    /** A node at another address wants the name of a dead one: it is told once, at the moment when the name becomes free. */
    private boolean tellsSuccessor(Belief gone, ObservedPacket packet) {
        long reclaim = process.life().config().admission().deadNodeReclaim().toNanos();
        long since = process.now() - gone.sinceNanos();
        return gone.node().state() == NodeState.DEAD
                && reclaim > 0
                && since > reclaim
                && (since <= reclaim + ROUNDING || packet.isLate())
                && !gone.equals(succeeded.put(gone.node().name(), gone))
                && counted("objection sent to a successor");
    }

    private boolean counted(String what) {
        coverage.accept(what);
        return true;
    }
}
