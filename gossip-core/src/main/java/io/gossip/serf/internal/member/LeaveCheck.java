package io.gossip.serf.internal.member;

import io.gossip.runtime.EventLoop;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.internal.message.LamportClock;
import io.gossip.serf.internal.message.LeaveIntent;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * Finds members that are {@link MemberStatus#LEAVING} for too long, and sends them the leave intent so that they can refute it. The intent
 * may have reached this node but not the member, or have the same Lamport time as another one. The member then does not refute it, and
 * would stay {@code LEAVING} forever, as it does in Go.
 *
 * <p>A member that has just joined is asked sooner, because the intent is probably that of an earlier node with its name.
 */
public final class LeaveCheck {

    /** A member counts as new for this long after it has announced itself. */
    private static final long NEW_NANOS = Duration.ofMinutes(1).toNanos();

    /** A real leave is usually over within this time. */
    private static final long LEAVE_NANOS = Duration.ofSeconds(1).toNanos();

    private static final int EARLY_QUESTIONS = 3;

    private final EventLoop loop;
    private final LamportClock clock;
    private final Members members;
    private final BiConsumer<Address, Bytes> sender;

    /** Members that were leaving at the last check, with the Lamport time of the leave intent. */
    private Map<String, Long> leaving = Map.of();

    /**
     * Creates the check for one node.
     *
     * @param sender sends a message to one address
     */
    public LeaveCheck(EventLoop loop, LamportClock clock, Members members, BiConsumer<Address, Bytes> sender) {
        this.loop = loop;
        this.clock = clock;
        this.members = members;
        this.sender = sender;
    }

    /** Checks all members. Asks those that were already leaving at the last check, because a real leave does not take that long. */
    public void check() {
        Map<String, Long> now = new HashMap<>();
        for (MemberRow row : members.rows()) {
            if (row.status == MemberStatus.LEAVING && !members.isSelf(row)) {
                now.put(row.name, row.statusTime);
                if (Objects.equals(leaving.get(row.name), row.statusTime)) {
                    ask(row);
                }
            }
        }
        leaving = now;
    }

    /** Called when a member has become {@code LEAVING}. */
    public void leaves(MemberRow row) {
        if (!members.isSelf(row) && loop.nanoTime() - row.newsAtNanos < NEW_NANOS) {
            askSoon(row, EARLY_QUESTIONS);
        }
    }

    private void askSoon(MemberRow row, int questions) {
        loop.schedule(LEAVE_NANOS, () -> {
            if (row.status == MemberStatus.LEAVING) {
                ask(row);
                if (questions > 1) {
                    askSoon(row, questions - 1);
                }
            }
        });
    }

    /** The clock is later than the original intent, and than a refutation that this node may have missed. The member ignores older ones. */
    private void ask(MemberRow row) {
        sender.accept(row.node().address(), new LeaveIntent(clock.time(), row.name, false).encode());
    }
}
