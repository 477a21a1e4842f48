package io.gossip.memberlist.internal.join;

import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides which addresses of seeds the {@link Rejoiner} leaves out for a while, so that a large cluster does not flood them.
 *
 * <p>A seed that announces another address than the configured one, as behind a load balancer, seems to be missing. It costs the cluster
 * about one push/pull for each maximum delay. An address that keeps failing gets about two attempts in that time, unless a member has just
 * gone from there or something points to a split.
 */
final class SeedPauses {

    private final EventLoop loop;
    private final MemberTable table;

    /** The addresses of seeds at which there is a member. */
    private final Set<InetSocketAddress> occupied = new HashSet<>();

    /** Those at which a member has gone while this node is in a hurry; it will probably be back soon. */
    private final Set<InetSocketAddress> vacated = new HashSet<>();

    private final Map<InetSocketAddress, Long> pausedUntil = new HashMap<>();

    SeedPauses(EventLoop loop, MemberTable table) {
        this.loop = loop;
        this.table = table;
    }

    void roundBegins(boolean hasty) {
        pausedUntil.values().removeIf(until -> loop.nanoTime() - until >= 0);
        if (!hasty) {
            vacated.clear();
        }
    }

    /** Must be called for each address of a seed in a round. */
    boolean isPaused(InetSocketAddress seed) {
        if (table.memberAt(seed) != null) {
            occupied.add(seed);
        }
        return pausedUntil.containsKey(seed);
    }

    /** Called when a member has gone. Returns whether it was a seed. */
    boolean gone(InetSocketAddress member) {
        boolean wasSeed = occupied.remove(member);
        if (wasSeed && vacated.size() < Rejoiner.MAX_CONTACTED) {
            vacated.add(member);
            pausedUntil.remove(member);
        }
        return wasSeed;
    }

    /** Called when there is still no member at the address of a seed after an attempt. */
    void tried(InetSocketAddress seed, boolean answered, boolean isSplit, long roundNanos) {
        if (answered) {
            pausedUntil.put(seed, loop.nanoTime() + roundNanos * table.memberCount());
        } else if (!isSplit && !vacated.contains(seed)) {
            pausedUntil.put(seed, loop.nanoTime() + roundNanos * Math.max(1, table.memberCount() - 2) / 2);
        }
    }

    void endAll() {
        pausedUntil.clear();
    }
}
