package io.gossip.simulator.check;

import io.gossip.simulator.Life;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.Message.User;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How often a process gossips its news. What it sends to a single node for a reason does not count: see {@link DirectMessages}. */
final class GossipRules extends Rules {

    /** Separates name and incarnation of a refusal, which neither replaces other news nor is replaced. */
    private static final String REFUSAL = "\n";

    /** The news about one node. */
    private static final class Topic {
        private @Nullable Message current;
        private final Set<Message> replaced = new HashSet<>();
        private int sent;

        /** The limit when it was sent last, which decides whether it may be sent again. */
        private int limit;
    }

    private final Map<String, Topic> topics = new HashMap<>();
    private final DirectMessages direct =
            new DirectMessages(process, name -> history().nameHistory(name), this::count);

    /** Broadcasts of the application may be equal, so all that wait at the same time are counted together. */
    private long broadcastsBefore;

    private long broadcastsSent;
    private int broadcastLimit;

    /** The most nodes the process has known since it could not send: packets filled then are sent later. */
    private int nodesWhileBlocked;

    GossipRules(ObservedNode process, Checker checker) {
        super(process, checker);
    }

    @Override
    void sent(ObservedPacket packet) {
        int bytes = packet.raw().bytes().length;
        int max = config().gossip().packetSize();
        if (bytes > max) {
            violated(Safety.S15, "one has " + bytes + " bytes instead of up to " + max + ": " + packet.messages());
        }
        for (Message message : packet.messages()) {
            String topic = topic(message);
            // Broadcasts that Serf nodes pass on for each other are not counted.
            if (message instanceof User && process.life().serf().isEmpty()) {
                countBroadcast(packet);
            } else if (topic != null && !direct.contains(packet, message)) {
                accusesOnlyMembers(packet, message);
                countNews(packet, topics.computeIfAbsent(topic, name -> new Topic()), message);
            }
        }
    }

    private static @Nullable String topic(Message message) {
        if (message instanceof Alive alive) {
            return alive.node();
        } else if (message instanceof Suspect suspect) {
            return suspect.refused() ? suspect.node() + REFUSAL + suspect.incarnation() : suspect.node();
        }
        return message instanceof Dead dead ? dead.node() : null;
    }

    /** The news that a node is gone replaces all suspicions. */
    private void accusesOnlyMembers(ObservedPacket packet, Message message) {
        if (message instanceof Suspect suspicion && !suspicion.refused() && !packet.isLate()) {
            Belief belief = process.beliefs().get(suspicion.node());
            if (belief != null && !belief.isMember()) {
                violated(
                        Safety.S16,
                        "it sends " + suspicion + " to " + packet.raw().to() + ", and sees " + belief);
            }
        }
    }

    private void countNews(ObservedPacket packet, Topic topic, Message message) {
        if (!message.equals(topic.current)) {
            if (topic.replaced.contains(message)) {
                violated(Safety.S16, "it sends " + message + " after " + topic.current);
            }
            if (topic.current != null) {
                topic.replaced.add(topic.current);
            }
            topic.current = message;
            topic.sent = 0;
        }
        if (topic.sent > 0 && topic.sent >= topic.limit) {
            violated(Safety.S16, "it sends " + message + " more than " + topic.limit + " times");
        }
        topic.sent++;
        topic.limit = limit(packet);
    }

    private void countBroadcast(ObservedPacket packet) {
        broadcastLimit = Math.max(broadcastLimit, limit(packet));
        long max = (process.life().broadcasts() - broadcastsBefore) * broadcastLimit;
        if (++broadcastsSent > max) {
            violated(Safety.S16, "it sends broadcasts more than " + max + " times in all");
        }
    }

    /** How often news may be sent that is in this packet: it depends on how many nodes the process knew when it filled the packet. */
    private int limit(ObservedPacket packet) {
        int nodes = packet.isLate()
                ? nodesWhileBlocked
                : process.life().node().inspect().knownNodes();
        return new Budget(config(), nodes).transmissions();
    }

    /** The news about a node starts again if another one gets its name. */
    @Override
    void changed(ReportedChange change) {
        if (change.isTakeOver()) {
            forget(change.after().name());
        }
    }

    @Override
    void forgotten(Belief last) {
        forget(last.node().name());
    }

    private void forget(String name) {
        direct.forget(name);
        topics.keySet().removeIf(topic -> topic.equals(name) || topic.startsWith(name + REFUSAL));
    }

    @Override
    void stepped(Step step) {
        direct.stepped();
        Life life = process.life();
        boolean canSend = life.transport().canSend();
        nodesWhileBlocked =
                canSend ? 0 : Math.max(nodesWhileBlocked, step.after().knownNodes());
        if (life.waitingBroadcasts() == 0 && canSend) {
            broadcastsBefore = life.broadcasts();
            broadcastsSent = 0;
            broadcastLimit = 0;
        }
    }
}
