package io.gossip.memberlist.internal.swim;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.link.PendingAcks;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.util.List;

/**
 * Asks another member before a suspect is declared dead. Gossip sends a refutation only a limited number of times, and
 * a node that missed it would declare a member dead that all others know to be alive.
 *
 * <p>The request is a packet with the suspicion followed by a ping, which is not used otherwise. A node that knows
 * better sends a correction in addition to its ack ({@link RefutationRepeater}); for a Go node it is an update and a ping.
 *
 * <p>The node that raised the suspicion asks the suspect itself, which may have been cut off for a moment and not know
 * that it is accused. All others ask a random member: otherwise they would all contact an overloaded member at the same
 * time. Those that doubt their own health, or suspect several members, ask the suspect as well: a partition may just
 * have ended, and no member on their side knows better.
 *
 * <p>The question is asked one probe timeout before the suspicion ends. A push/pull would answer it too, but would cost
 * a cluster of 1,000 members 80 MB for each death.
 *
 * <p>The price of the question is that a member is declared dead up to half a second later.
 */
public final class DeathConfirmation {

    private final MemberlistConfig config;
    private final MemberTable table;
    private final LocalHealth health;
    private final PendingAcks pendingAcks;
    private final PacketSender sender;

    public DeathConfirmation(
            MemberlistConfig config,
            MemberTable table,
            LocalHealth health,
            PendingAcks pendingAcks,
            PacketSender sender) {
        this.config = config;
        this.table = table;
        this.health = health;
        this.pendingAcks = pendingAcks;
        this.sender = sender;
    }

    /** How long before the end of a suspicion to ask: the maximum time for an answer; 0 if this is disabled. */
    long askedBeforeNanos() {
        return config.has(Refinement.SECOND_OPINION)
                ? config.probing().timeout().toNanos()
                : 0;
    }

    /**
     * Asks a member, unless this is disabled. If no other member is alive, the suspect itself is asked.
     *
     * @param accuser the node that raised the suspicion; a different name would count as another confirmation
     */
    void ask(MemberEntry suspect, String accuser) {
        MemberEntry self = table.get(config.name());
        if (self == null || !config.has(Refinement.SECOND_OPINION)) {
            return;
        }
        List<MemberEntry> others =
                accuser.equals(self.name) ? List.of() : table.selectAlive(1, entry -> entry != suspect);
        others.forEach(other -> send(other, suspect, accuser));
        if (others.isEmpty() || health.score() > 0 || table.count(NodeState.SUSPECT) > 1) {
            send(suspect, suspect, accuser);
        }
    }

    private void send(MemberEntry asked, MemberEntry suspect, String accuser) {
        Suspect suspicion = new Suspect(suspect.incarnation(), suspect.name, accuser);
        Ping ping = new Ping(pendingAcks.newNumber(), asked.name, null, config.name());
        sender.sendAlone(
                List.of(suspicion, ping), asked.address().socketAddress(), asked.versions(), PacketSender.NO_LISTENER);
    }
}
