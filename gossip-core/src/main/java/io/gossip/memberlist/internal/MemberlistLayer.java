package io.gossip.memberlist.internal;

import io.gossip.internal.Problem;
import io.gossip.internal.ProcessWatch;
import io.gossip.memberlist.BroadcastQueue;
import io.gossip.memberlist.CompositeDelegate;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.SeedAddress;
import io.gossip.memberlist.internal.content.Pages;
import io.gossip.memberlist.internal.spread.DirectSender;
import io.gossip.wire.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** All that the components of Serf may use of memberlist. Only used on the event loop. */
public interface MemberlistLayer {

    /** What memberlist needs of the layer above it. It calls these methods only after its start, so that layer can be created second. */
    interface UpperLayer {
        /** The delegates; the same ones each time. */
        CompositeDelegate delegates();

        /** A page that another node asks for; no bytes if it is not here. */
        default Bytes page(Bytes fingerprint) {
            return Bytes.EMPTY;
        }

        /** Whether a member is known to keep the pages of others, and to answer requests for them. */
        default boolean keepsPages(String member) {
            return false;
        }
    }

    /** Adds a queue for gossip. Its messages are sent after those of the queues that were added earlier. */
    BroadcastQueue addBroadcastQueue();

    /** The length of the longest user message that gossip can carry, in bytes. */
    int longestMessage();

    /** Sends messages to chosen members. */
    DirectSender direct();

    /** Fetches content that is too large for the meta. */
    Pages pages();

    /** Lets callers watch the process of this node, and returns the means to watch others. Must be called before the start. */
    ProcessWatch watchProcesses();

    /** The names in a member's certificate, in lower case; null if this node does not verify names. */
    @Nullable
    Set<String> certifiedNames(String member);

    /** This node's current state. */
    Node localNode();

    /** The number of members that are alive and not suspected, including this node. */
    int aliveCount();

    /** Looks for a member that was lost before this node was restarted, for the rest of the time for which lost members are looked for. */
    void lookForLost(SeedAddress member, Instant since);

    /** When each of the members that this node looks for was lost, by name. */
    Map<String, Instant> lostSince();

    /** Calls a listener when each seed has answered or failed for the first time. It gets the reason for each address that has failed. */
    void afterFirstAttempts(Consumer<List<String>> listener);

    /** The receiver of this node's metrics. */
    MemberlistMetrics metrics();

    /** Ends this node's reports to that receiver. Unlike the other methods, it may be called from any thread. */
    void detachMetrics();

    /** Logs a warning, and lists it for operators in place of an earlier one with the same format. */
    void warn(Problem.Kind kind, Logger log, String format, Object... arguments);
}
