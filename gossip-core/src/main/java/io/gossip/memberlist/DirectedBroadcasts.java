package io.gossip.memberlist;

import io.gossip.runtime.EventLoop;
import io.gossip.wire.Bytes;
import java.util.List;

/** Repeats messages to chosen members; see {@link Memberlist#broadcastTo}. Used on the node's event loop. */
final class DirectedBroadcasts {

    private final MemberlistNode node;
    private final EventLoop loop;
    private final GossipConfig config;

    /** The recipients of all messages that are still being repeated. */
    private int underWay;

    private boolean stopped;

    DirectedBroadcasts(MemberlistNode node, EventLoop loop, GossipConfig config) {
        this.node = node;
        this.loop = loop;
        this.config = config;
    }

    /**
     * Starts to send a message.
     *
     * @param recipients names of members; one that is gone gets no further packet
     * @param done called after the last packet
     * @throws IllegalArgumentException if the message does not fit into a packet
     * @throws IllegalStateException if too many messages are under way
     */
    void send(List<String> recipients, Bytes payload, Runnable done) {
        if (payload.length() > node.longestMessage()) {
            throw new IllegalArgumentException("a broadcast of " + payload.length()
                    + " bytes does not fit into a packet of " + config.packetSize());
        }
        if (underWay >= UserBroadcasts.MAX_WAITING) {
            throw new IllegalStateException("broadcasts to " + underWay + " recipients are still under way");
        }
        underWay += recipients.size();
        repeat(recipients, payload, config.retransmitMultiplier(), done);
    }

    void stop() {
        stopped = true;
    }

    private void repeat(List<String> recipients, Bytes payload, int times, Runnable done) {
        if (stopped) {
            return;
        }
        for (String name : recipients) {
            Node member = node.node(name);
            if (member != null && member.state().isMember()) {
                node.sendBestEffort(member.address(), payload);
            }
        }
        if (times > 1 && !recipients.isEmpty()) {
            loop.schedule(config.interval().toNanos(), () -> repeat(recipients, payload, times - 1, done));
        } else {
            underWay -= recipients.size();
            done.run();
        }
    }
}
