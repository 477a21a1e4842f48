package io.gossip.spring.boot.internal;

import io.gossip.GossipNode;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.SerfState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disconnects a node that is broken or that the emergency file stops, and connects it again when nothing speaks against that. The
 * node's objects, tags and listeners outlast this. It does not leave, because its service goes on.
 *
 * <p>A node breaks if an {@link Error} strikes its event loop, typically because the application has run out of memory for a
 * moment. If it keeps breaking, or cannot connect, the pauses grow, so that the cluster does not see it come and go all the time.
 *
 * <p>A node that has left is not touched. One thread at a time may call this class.
 *
 * <p>While the node is replaced, listeners see all members go and come back. Callers keep the list of each service
 * until the cluster offers that service again, but at most for {@link #KEEPS_LISTS_FOR}.
 */
public final class NodeKeeper {

    private static final Logger log = LoggerFactory.getLogger(NodeKeeper.class);

    private static final long FIRST_PAUSE = Duration.ofSeconds(2).toNanos();
    private static final long LONGEST_PAUSE = Duration.ofMinutes(1).toNanos();

    /** Counted from the join. Longer than a changed ConfigMap takes to reach all pods, whose nodes then start again. */
    static final Duration KEEPS_LISTS_FOR = Duration.ofMinutes(5);

    private static final int MOST_ASKED = 5;

    private final GossipNode node;
    private final BooleanSupplier stopOrdered;
    private final SpareLists lists;
    private final LongSupplier nanoTime;

    /** Whether the node would be connected if this class had not intervened. */
    private volatile boolean owesConnection;

    /** The members of a broken node. Its seeds may be gone by now, or it may be the seed itself. */
    private List<String> members = List.of();

    private String brokenBy = "";
    private long pause;
    private long lastAttempt;
    private long lastAlone;
    private volatile @Nullable String trouble;

    public NodeKeeper(GossipNode node, BooleanSupplier stopOrdered, SpareLists lists, LongSupplier nanoTime) {
        this.node = node;
        this.stopOrdered = stopOrdered;
        this.lists = lists;
        this.nanoTime = nanoTime;
        this.lastAttempt = nanoTime.getAsLong();
    }

    /** What has broken the node, and why it does not run again yet; null if nothing is wrong. */
    public @Nullable String trouble() {
        return trouble;
    }

    /** Whether the node lacks its connection just for the moment, and not because anyone wants that. */
    boolean isReconnecting() {
        return owesConnection && !stopOrdered.getAsBoolean();
    }

    /** Takes over a node that has not connected because the emergency file stops it. */
    public void holdBack() {
        owesConnection = true;
        node.disconnect(); // so that it does not claim all keys
    }

    /** Does what is due now. Blocks for seconds if the event loop hangs. */
    public void check() {
        boolean stop = stopOrdered.getAsBoolean();
        long waited = nanoTime.getAsLong() - lastAttempt;
        SerfState state = node.serf().state();
        if (state == SerfState.LEAVING || state == SerfState.LEFT) {
            return;
        }
        boolean running = node.isConnected() && state == SerfState.ALIVE;
        if (running && stop) {
            log.warn("Stopping the node, as the emergency file demands");
            pause = 0;
            members = List.of();
            disconnect();
        } else if (running && waited >= pause && node.failure().isPresent()) {
            members = someMembers();
            brokenBy = node.failure().map(failure -> failure + ". ").orElse("");
            trouble = brokenBy + "The node is being replaced";
            log.warn("The node is broken: {}", trouble);
            disconnect();
        }
        if (owesConnection && !stop && waited >= pause) {
            pause = waited > 2 * LONGEST_PAUSE
                    ? FIRST_PAUSE
                    : Math.min(Math.max(2 * pause, FIRST_PAUSE), LONGEST_PAUSE);
            lastAttempt = nanoTime.getAsLong();
            lastAlone = lastAttempt;
            connect();
        } else if (running && !stop && !lists.current().kept().isEmpty()) {
            if (node.serf().members().size() == 1) {
                lastAlone = nanoTime.getAsLong();
            }
            if (nanoTime.getAsLong() - lastAlone >= KEEPS_LISTS_FOR.toNanos()) {
                lists.releaseAll();
            } else {
                lists.release(node.catalog().current());
            }
        }
    }

    private List<String> someMembers() {
        String self = node.serf().self().name();
        List<String> others = new ArrayList<>();
        node.serf().members().stream()
                .filter(member ->
                        member.status() == MemberStatus.ALIVE && !member.name().equals(self))
                .forEach(member -> others.add(member.address().toString()));
        Collections.shuffle(others);
        // A node that has broken before it could join knows no member.
        return others.isEmpty() ? members : List.copyOf(others.subList(0, Math.min(MOST_ASKED, others.size())));
    }

    private void disconnect() {
        owesConnection = true;
        try {
            lists.keep(node.catalog().current());
        } finally { // the catalog may be what is broken
            node.disconnect();
        }
    }

    private void connect() {
        try {
            node.disconnect(); // the last attempt to do so may have run out of memory
            node.connect();
            owesConnection = false;
            trouble = null;
            brokenBy = "";
            log.info("The node runs again");
            if (!members.isEmpty()) {
                var unused = node.serf().join(members);
            }
        } catch (RuntimeException | Error e) {
            trouble = brokenBy + "The node cannot start again: " + e;
            log.error("Could not start the node again; the next attempt follows in {} s", pause / 1_000_000_000, e);
        }
    }
}
