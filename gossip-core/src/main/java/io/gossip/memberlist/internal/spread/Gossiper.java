package io.gossip.memberlist.internal.spread;

import io.gossip.memberlist.BroadcastQueue;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.transport.Transport;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.NodeState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Spreads updates: in every interval in which there are any, a few random nodes receive a packet of them (protocol
 * reference, section 10.2).
 *
 * <p>No timer runs while there are no updates. A new update does not wait for the next regular round: it is sent
 * immediately or, if a round has just taken place, a third of an interval after that. Since every node that receives it
 * does the same, it reaches most of the cluster within a few hops. It is not sent more often than otherwise; updates
 * that were sent before are included, or wait for the regular round. Without {@link Refinement#EAGER_GOSSIP}, all
 * updates wait for the regular round.
 *
 * <p>Suspect and dead nodes also receive updates, so that they can refute. But their address may now belong to a node
 * of another cluster, so the packet starts with a ping by name: a node with another name then ignores the whole packet
 * ({@code PacketReceiver}).
 *
 * <p>While a packet of the last round has neither been sent nor failed, there is no further round. Otherwise a blocked
 * network would use up the limited number of transmissions.
 *
 * <p>Sending at once has a price: at ten updates a second, it takes two thirds more packets than waiting does.
 */
public final class Gossiper {

    /** Maximum number of rounds in an interval. Four spread an update no faster. */
    private static final int MAX_ROUNDS = 3;

    private final EventLoop loop;
    private final MemberTable table;
    private final List<BroadcastQueue> queues;
    private final PacketSender sender;
    private final MemberlistMetrics metrics;
    private final String selfName;
    private final long intervalNanos;
    private final int fanout;
    private final long queueCheckNanos;
    private final long toTheDeadNanos;
    private final boolean eager;
    private final long startedAt;
    private int unsent;
    private boolean roundIsDue;
    private long lastRoundAt;
    private long nextRoundAt;
    private @Nullable Timer nextRound;
    private @Nullable Timer nextQueueCheck;
    private boolean stopped;

    private final Transport.SendListener sending = PacketSender.whenEnded(this::packetLeft);

    public Gossiper(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            List<BroadcastQueue> queues,
            PacketSender sender,
            MemberlistMetrics metrics) {
        this.loop = loop;
        this.table = table;
        this.queues = queues;
        this.sender = sender;
        this.metrics = metrics;
        this.selfName = config.name();
        this.intervalNanos = config.gossip().interval().toNanos();
        this.fanout = config.gossip().nodes();
        this.queueCheckNanos = config.gossip().queueCheckInterval().toNanos();
        this.toTheDeadNanos = config.gossip().toTheDead().toNanos();
        this.eager = config.has(Refinement.EAGER_GOSSIP);
        this.startedAt = loop.nanoTime();
        this.lastRoundAt = loop.nanoTime() - intervalNanos;
    }

    /** Starts to report the number of queued membership updates, every interval (protocol reference, section 15). */
    public void startQueueChecks() {
        nextQueueCheck = loop.schedule(queueCheckNanos, () -> {
            startQueueChecks();
            metrics.broadcastsQueued(queues.get(0).size());
        });
    }

    /** Called when there is a new update. */
    public void newsQueued() {
        schedule(eager ? lastRoundAt + intervalNanos / MAX_ROUNDS : nextTick());
    }

    private long nextTick() {
        long ticks = intervalNanos == 0 ? 0 : (loop.nanoTime() - startedAt) / intervalNanos;
        return startedAt + (ticks + 1) * intervalNanos;
    }

    public void stop() {
        stopped = true;
        if (nextRound != null) {
            nextRound.cancel();
            nextRound = null;
        }
        Tasks.cancel(nextQueueCheck);
    }

    private void round() {
        if (nextRound != null) {
            nextRound.cancel(); // scheduled while this round waited for the packets of the last one
            nextRound = null;
        }
        roundIsDue = unsent > 0;
        if (roundIsDue) {
            return;
        }
        long now = loop.nanoTime();
        lastRoundAt = now;
        List<MemberEntry> targets = table.select(fanout, entry -> mayBeTold(entry, now));
        if (targets.isEmpty()) {
            // A node that has left meets no new members, so it keeps no updates for them.
            MemberEntry self = table.get(selfName);
            queues.forEach(self != null && self.isGone() ? queue -> queue.prune(0) : BroadcastQueue::finishTold);
            return; // the next node that appears is an update, which starts the rounds again
        }
        for (MemberEntry target : targets) {
            if (!sender.sendNews(target, callFor(target), sending)) {
                break;
            }
            unsent++;
        }
        metrics.gossipEnded(loop.nanoTime() - now);
        for (BroadcastQueue queue : queues) {
            if (queue.size() > 0) {
                schedule(eager ? now + intervalNanos : nextTick());
                return;
            }
        }
    }

    private void packetLeft() {
        unsent--;
        if (roundIsDue && unsent == 0 && !stopped) {
            round();
        }
    }

    /** Schedules the next round, unless an earlier one is already scheduled. */
    private void schedule(long at) {
        if (stopped || intervalNanos == 0 || fanout == 0 || (nextRound != null && nextRoundAt - at <= 0)) {
            return;
        }
        Tasks.cancel(nextRound);
        nextRoundAt = at;
        nextRound = loop.schedule(Math.max(0, at - loop.nanoTime()), this::round);
    }

    /** A ping by name for nodes that may be gone. Its sequence number does not matter, because the ack is ignored. */
    private @Nullable Ping callFor(MemberEntry target) {
        return target.state() == NodeState.ALIVE ? null : new Ping(0, target.name, null, selfName);
    }

    private boolean mayBeTold(MemberEntry entry, long now) {
        return !entry.name.equals(selfName) && entry.isToldNews(now, toTheDeadNanos);
    }
}
