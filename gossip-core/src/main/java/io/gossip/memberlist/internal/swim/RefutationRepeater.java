package io.gossip.memberlist.internal.swim;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.proof.Proofs;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Informs nodes that missed a refutation, because gossip sends it only a limited number of times. Otherwise they would
 * declare a node dead that all others know to be alive. Three cases are recognised:
 *
 * <ul>
 *  <li>A node accuses this node of something that it has already refuted.
 *  <li>A node asks for a second opinion before it declares a member dead ({@link DeathConfirmation}).
 *  <li>A dead node has returned through a member that no longer remembers it. It is told which incarnation it has to
 *      refute to become a member again for the nodes that do remember it.
 * </ul>
 *
 * <p>Each packet gets at most one answer, however many accusations it contains. Only members get one, at their
 * announced address, and only if the packet came from that IP address; the port may differ behind NAT. Each packet also
 * causes at most one message to a returning node, at its last known address.
 *
 * <p>These limits keep an attacker from using corrections to amplify traffic. A node that died recently is told only if
 * it announces incarnation 1, as new processes do; telling the others too would raise the number of false positives.
 *
 * <p>A member that missed this node's move would keep the earlier address for as long as the node answers there. A ping
 * does not show to which address it was sent, so for a while each member that pings is told of the move. That answer
 * has two packets, and goes to the member's announced address even if the ping came from another one.
 */
public final class RefutationRepeater {

    private static final long FIRST_INCARNATION = 1;

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final PacketSender sender;
    private final Proofs proofs;
    private final OwnState own;
    private @Nullable MemberEntry wronged;
    private long accusedAt;
    private boolean told;
    private boolean returnerTold;

    public RefutationRepeater(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            PacketSender sender,
            Proofs proofs,
            OwnState own) {
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.sender = sender;
        this.proofs = proofs;
        this.own = own;
    }

    /** Starts the next packet. */
    public void nextPacket() {
        wronged = null;
        told = !config.has(Refinement.CORRECTION);
        returnerTold = told;
    }

    /** Called when a packet says that a node is suspect or dead. */
    public void accused(InetSocketAddress source, String node, long incarnation, String accuser) {
        MemberEntry entry = table.get(node);
        if (entry == null || entry.secret() || entry.state() != NodeState.ALIVE) {
            return;
        }
        boolean aboutSelf = node.equals(config.name());
        boolean refuted = incarnation < entry.incarnation();
        if (aboutSelf && refuted) {
            tell(accuser, source, entry);
        }
        if (wronged == null && (aboutSelf || refuted)) { // this node is about to refute
            wronged = entry;
            accusedAt = incarnation;
        }
    }

    /** Called when a packet pings this node; after an accusation, the ping asks for a second opinion. */
    public void pinged(Ping ping, InetSocketAddress replyTo) {
        if (wronged != null && accusedAt < wronged.incarnation()) {
            tell(ping.sourceNode(), replyTo, wronged);
        }
        MemberEntry member = table.get(ping.sourceNode());
        if (!told && member != null) {
            own.repeatFormerLeave().ifPresent(leave -> tellOfMove(member, leave));
        }
    }

    private void tellOfMove(MemberEntry member, Dead leave) {
        told = true;
        sender.sendAlone(leave, member);
        sender.sendAlone(proofs.forGossip(table.self().announcement()), member);
    }

    /** Called for each gossiped announcement. */
    public void announced(Alive message) {
        Suspect objection = objection(message);
        if (objection != null && !returnerTold) {
            returnerTold = true;
            sender.sendAlone(
                    List.of(objection),
                    message.address().socketAddress(),
                    message.versions(),
                    PacketSender.NO_LISTENER);
        }
    }

    /**
     * What a node has to refute if it is gone for this node and announces itself with an outdated incarnation: it has
     * returned through a member that no longer remembers it, and starts below its last incarnation.
     *
     * <p>Null if another node has taken its name. Also null if the node still receives gossip and the message may date
     * from before its death; this is impossible for the first incarnation, which is only used by a node that has just
     * started.
     */
    @Nullable
    private Suspect objection(Alive announced) {
        MemberEntry entry = table.get(announced.node());
        if (entry == null
                || entry.name.equals(config.name())
                || !entry.isGone()
                || (announced.incarnation() > FIRST_INCARNATION
                        && entry.isToldNews(
                                loop.nanoTime(), config.gossip().toTheDead().toNanos()))
                || entry.isNews(announced)) {
            return null;
        }
        return new Suspect(entry.refutableIncarnation(), entry.name, config.name());
    }

    private void tell(String asking, InetSocketAddress source, MemberEntry accused) {
        MemberEntry member = table.get(asking);
        if (told || member == null) {
            return;
        }
        InetSocketAddress known = member.address().socketAddress();
        if (known.getAddress().equals(source.getAddress())) {
            told = true;
            Alive refutation = proofs.forGossip(accused.announcement());
            sender.sendAlone(refutation, member);
        }
    }
}
