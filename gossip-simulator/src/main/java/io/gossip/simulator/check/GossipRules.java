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
            new DirectMessages(witness, name -> history().subject(name), this::count);

    /** Broadcasts of the application may be equal, so all that wait at the same time are counted together. */
    private long broadcastsBefore;

    private long broadcastsSent;
    private int broadcastLimit;

    /** The most nodes the process has known since it could not send: packets filled then are sent later. */
    private int nodesWhileBlocked;

    GossipRules(ObservedNode witness, Checker checker) {
        super(witness, checker);
    }

    @Override
    void sent(ObservedPacket mail) {
        int bytes = mail.packet().bytes().length;
        int max = config().gossip().packetSize();
        if (bytes > max) {
            violated(Safety.S15, "one has " + bytes + " bytes instead of up to " + max + ": " + mail.messages());
        }
        for (Message message : mail.messages()) {
            String topic = topic(message);
            // Broadcasts that Serf nodes pass on for each other are not counted.
            if (message instanceof User && witness.life().serf().isEmpty()) {
                countBroadcast(mail);
            } else if (topic != null && !direct.contains(mail, message)) {
                accusesOnlyMembers(mail, message);
                countNews(mail, topics.computeIfAbsent(topic, name -> new Topic()), message);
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
    private void accusesOnlyMembers(ObservedPacket mail, Message message) {
        if (message instanceof Suspect suspicion && !suspicion.refused() && !mail.isLate()) {
            Belief belief = witness.beliefs().get(suspicion.node());
            if (belief != null && !belief.isMember()) {
                violated(
                        Safety.S16,
                        "it sends " + suspicion + " to " + mail.packet().to() + ", and sees " + belief);
            }
        }
    }

    private void countNews(ObservedPacket mail, Topic topic, Message message) {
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
        topic.limit = limit(mail);
    }

    private void countBroadcast(ObservedPacket mail) {
        broadcastLimit = Math.max(broadcastLimit, limit(mail));
        long max = (witness.life().broadcasts() - broadcastsBefore) * broadcastLimit;
        if (++broadcastsSent > max) {
            violated(Safety.S16, "it sends broadcasts more than " + max + " times in all");
        }
    }

    /** How often news may be sent that is in this packet: it depends on how many nodes the process knew when it filled the packet. */
    private int limit(ObservedPacket mail) {
        int nodes = mail.isLate()
                ? nodesWhileBlocked
                : witness.life().node().inspect().knownNodes();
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
        Life life = witness.life();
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
