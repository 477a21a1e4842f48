package io.gossip.memberlist.internal.probe;

import io.gossip.memberlist.Inspection.OpenProbe;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.link.PendingAcks;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Searches for the rest of a mass failure, such as the loss of a zone. Failed members miss their turns to probe, so some of them would go
 * unnoticed for many seconds.
 *
 * <p>When many members are suspected, each node pings its successors in the {@link MemberRing}, one after another,
 * until two have answered. So two nodes look at every member, whatever their clocks say, for two or three pings each.
 * Those that did not answer get an ordinary probe.
 *
 * <p>That probe waits until a later successor has answered promptly. A node that is slow or cut off gets no such answer, and would otherwise
 * suspect a dozen healthy members at once. A node searches seldom and not far, so that an overloaded cluster is not flooded.
 *
 * <p>A node searches once in 15 probe intervals at most. So a second mass failure within that time takes a few seconds
 * longer to find.
 */
final class MassFailure implements MemberTable.Listener, PendingAcks.Listener {

    /** Two suspects are many, and in a large cluster one member in this many. */
    private static final int ONE_IN = 50;

    /** With two, no member is missed because one node does not search. */
    private static final int ANSWERS = 2;

    private static final int MAX_SUCCESSORS = 16;

    /** The time between two searches, in probe intervals. */
    private static final int PAUSE_INTERVALS = 15;

    private final Probe.Tools tools;
    private final EventLoop loop;
    private final MemberRing ring;
    private final Consumer<MemberEntry> prober;

    /** The successors that were pinged since the last answer. */
    private final List<MemberEntry> pinged = new ArrayList<>();

    private long pausedUntil;
    private int passed;
    private int answers;
    private boolean stopped;
    private @Nullable OpenProbe open;
    private @Nullable Timer next;

    MassFailure(Probe.Tools tools, MemberRing ring, Consumer<MemberEntry> prober) {
        this.tools = tools;
        this.loop = tools.loop();
        this.ring = ring;
        this.prober = prober;
        this.pausedUntil = loop.nanoTime();
    }

    @Override
    public void suspected(MemberEntry entry) {
        long now = loop.nanoTime();
        boolean many = tools.table().count(NodeState.SUSPECT) >= Math.max(2, ring.others() / ONE_IN);
        if (many && !stopped && now - pausedUntil >= 0) {
            pausedUntil =
                    now + PAUSE_INTERVALS * tools.config().probing().interval().toNanos();
            endPing();
            pinged.clear();
            passed = 0;
            answers = 0;
            next = loop.schedule(0, this::pingNext);
        }
    }

    @Override
    public void acked(Ack ack) {
        answers++;
        pinged.remove(pinged.size() - 1);
        pinged.forEach(prober);
        pinged.clear();
        pingNext();
    }

    /** The ping that waits for its ack. */
    @Nullable
    OpenProbe openPing() {
        return open;
    }

    void stop() {
        stopped = true;
        endPing();
    }

    private void endPing() {
        if (open != null) {
            tools.pendingAcks().remove(open.sequence());
            open = null;
        }
        Tasks.cancel(next);
    }

    private void pingNext() {
        endPing();
        while (answers < ANSWERS && passed < Math.min(MAX_SUCCESSORS, ring.others())) {
            MemberEntry successor = ring.successor(passed++);
            if (successor.state() == NodeState.ALIVE) {
                ping(successor);
                return;
            }
        }
    }

    private void ping(MemberEntry successor) {
        pinged.add(successor);
        long sequence = tools.pendingAcks().newNumber();
        long lateNanos = Probe.lateNanos(tools.config());
        open = new OpenProbe(successor.name, sequence, loop.nanoTime(), lateNanos);
        tools.pendingAcks().register(sequence, this);
        next = loop.schedule(lateNanos, this::pingNext);
        Ping ping = new Ping(sequence, successor.name, null, tools.config().name());
        tools.sender().send(ping, successor.address().socketAddress(), PacketSender.NO_LISTENER);
    }
}
