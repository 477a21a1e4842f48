package io.gossip.memberlist;

import io.gossip.internal.Internal;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * The broadcasts of a node's application: one queue of limited size for each priority. Used on the node's event loop;
 * users of a {@link Memberlist} call {@link Memberlist#broadcast} instead.
 *
 * <p>memberlist has a single queue, which runs callbacks under its lock. Here urgent messages go first, and there is no
 * lock.
 */
@Internal
public final class UserBroadcasts {

    private final Map<Broadcast.Priority, BroadcastQueue> queues = new EnumMap<>(Broadcast.Priority.class);

    /** Maximum number of queued messages of each priority: about 23 MB if all are as long as a packet allows. */
    public static final int MAX_WAITING = 16_384;

    private final MemberlistNode node;

    /**
     * Adds the queues to a node.
     *
     * @param node the node that gossips the messages
     */
    public UserBroadcasts(MemberlistNode node) {
        this.node = node;
        for (Broadcast.Priority priority : Broadcast.Priority.values()) {
            queues.put(priority, node.addBroadcastQueue());
        }
    }

    /** The result of {@link #add}. */
    public enum Outcome {
        /** The message was queued. */
        QUEUED,
        /** The message does not fit into a packet. */
        TOO_LONG,
        /** The queue is full, and none of its messages has been sent yet. */
        NO_ROOM
    }

    /**
     * Queues a message. If this node is alone, the message is finished immediately.
     *
     * @param broadcast the message
     * @param finished called once if the message was queued, when it has been sent often enough, was replaced or was
     *     dropped
     * @return whether it was queued, and the reason if not
     */
    public Outcome add(Broadcast broadcast, Runnable finished) {
        BroadcastQueue queue = Objects.requireNonNull(queues.get(broadcast.priority()));
        boolean fits;
        if (broadcast.subject() != null) {
            fits = queue.add(broadcast.subject(), broadcast.payload(), finished);
        } else if (broadcast.replaces() != null) {
            fits = queue.add(broadcast.payload(), broadcast.replaces(), finished);
        } else {
            fits = queue.add(broadcast.payload(), finished);
        }
        if (!fits) {
            return Outcome.TOO_LONG;
        }
        if (node.isAlone()) {
            queue.prune(0);
        }
        return queue.keepWithin(MAX_WAITING) ? Outcome.QUEUED : Outcome.NO_ROOM;
    }

    /**
     * Number of queued messages of all priorities.
     *
     * @return 0 or more
     */
    public int size() {
        return queues.values().stream().mapToInt(BroadcastQueue::size).sum();
    }
}
