package io.gossip.memberlist.internal.join;

import io.gossip.memberlist.BroadcastQueue;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.swim.LivenessCheck;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notices that this node has been away, and brings it up to date. Part of {@link Refinement#CORRECTION}.
 *
 * <p>Every member is pinged about once in each probe interval. A node that gets no pings is paused or cut off, or the others have forgotten
 * it; the last is the only sign of a suspended host whose clocks stood still. It has missed news, so it exchanges states with the first
 * member that answers. Its regular exchange would come too late, and mostly go to members that are gone.
 *
 * <p>After a longer absence the others no longer remember which nodes have left, and would believe what this node says about them. Until it
 * is up to date, it is {@linkplain #isOutOfDate out of date}, and its state lists only the members that have answered since.
 */
public final class AbsenceDetector {

    /** After this many probe intervals without a ping. If members probe at random, that happens by chance once an hour. */
    private static final int AWAY_AFTER_INTERVALS = 8;

    /** The time between two searches for a member that answers, and the time that {@code StateReconciler} needs after the exchange. */
    private static final int SEARCH_INTERVALS = 2;

    private static final int CALLED_AT_ONCE = 8;

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final LivenessCheck livenessCheck;
    private final BroadcastQueue news;
    private final BiConsumer<InetSocketAddress, Consumer<@Nullable String>> exchange;
    private final long intervalNanos;

    /** The members that have answered while this node is out of date. */
    private final Set<MemberEntry> confirmed = new HashSet<>();

    private long pingedAt;

    /** When the last exchange after an absence ended. */
    private long informedAt;

    private boolean away;
    private boolean outOfDate;
    private boolean exchanging;
    private @Nullable Timer next;

    /**
     * Creates the check without starting it.
     *
     * @param news the queue of gossip about members
     * @param exchange exchanges states with a member; reports null, or the reason for the failure
     */
    public AbsenceDetector(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            LivenessCheck livenessCheck,
            BroadcastQueue news,
            BiConsumer<InetSocketAddress, Consumer<@Nullable String>> exchange) {
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.livenessCheck = livenessCheck;
        this.news = news;
        this.exchange = exchange;
        this.intervalNanos = config.probing().interval().toNanos();
    }

    public void start() {
        if (config.has(Refinement.CORRECTION)
                && intervalNanos > 0
                && !config.streams().pushPullInterval().isZero()) {
            pingedAt = loop.nanoTime();
            informedAt = pingedAt - 1;
            next = loop.schedule(SEARCH_INTERVALS * intervalNanos, this::search);
        }
    }

    public void stop() {
        Tasks.cancel(next);
        next = null;
    }

    /** Called when another node has pinged this one. */
    public void pinged() {
        notice();
        pingedAt = loop.nanoTime();
    }

    /** Whether this node's members, and the gossip that waits in its receive buffer, may be long out of date. */
    public boolean isOutOfDate() {
        notice();
        return outOfDate;
    }

    /**
     * Finds the nodes that this node can tell others about.
     *
     * @param then receives the whole table at once, unless this node is out of date
     */
    void withKnownNodes(Consumer<List<MemberEntry>> then) {
        if (!isOutOfDate()) {
            then.accept(table.entries());
        } else {
            new MemberSearch(then).start();
        }
    }

    /** Calls all members, and waits for their answers for a limited time. */
    private final class MemberSearch {

        private final Consumer<List<MemberEntry>> then;
        private final Timer limit = loop.schedule(SEARCH_INTERVALS * intervalNanos, this::end);
        private int open = 1;
        private boolean ended;

        MemberSearch(Consumer<List<MemberEntry>> then) {
            this.then = then;
        }

        void start() {
            for (MemberEntry member : List.copyOf(table.entries())) {
                if (!isKnown(member)) {
                    open++;
                    livenessCheck.ask(member.name, member.address(), answered -> {
                        if (answered) {
                            confirmed.add(member);
                        }
                        callEnded();
                    });
                }
            }
            callEnded();
        }

        private boolean isKnown(MemberEntry entry) {
            return entry.isGone() || entry.name.equals(config.name()) || confirmed.contains(entry);
        }

        private void callEnded() {
            if (--open == 0) {
                end();
            }
        }

        private void end() {
            limit.cancel();
            if (!ended) {
                ended = true;
                then.accept(table.entries().stream().filter(this::isKnown).toList());
            }
        }
    }

    /** Also called for input, which a node reads after a pause before its timers run. */
    public void notice() {
        long now = loop.nanoTime();
        if (next == null || table.memberCount() <= 1) {
            pingedAt = now;
            away = false;
            outOfDate = false;
            return;
        }
        if (informedAt - pingedAt >= 0) {
            return; // once for each absence: a node that others cannot reach gets no pings at all
        }
        long absentNanos = now - pingedAt;
        away |= absentNanos >= AWAY_AFTER_INTERVALS * intervalNanos;
        if (away && !outOfDate && absentNanos >= config.gossip().toTheDead().toNanos()) {
            outOfDate = true;
            confirmed.clear();
            news.prune(0);
        }
    }

    private void search() {
        next = loop.schedule(SEARCH_INTERVALS * intervalNanos, this::search);
        notice();
        if (!away) {
            outOfDate &= loop.nanoTime() - informedAt < SEARCH_INTERVALS * intervalNanos;
        } else if (!exchanging) {
            table.selectAlive(CALLED_AT_ONCE, any -> true).forEach(this::call);
        }
    }

    private void call(MemberEntry member) {
        livenessCheck.ask(member.name, member.address(), answered -> {
            if (answered && away && !exchanging) {
                exchanging = true;
                exchange.accept(member.address().socketAddress(), failure -> {
                    exchanging = false;
                    away = false; // after a failure, the regular exchanges take over
                    informedAt = loop.nanoTime();
                });
            }
        });
    }
}
