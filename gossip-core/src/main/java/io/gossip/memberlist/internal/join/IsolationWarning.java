package io.gossip.memberlist.internal.join;

import io.gossip.internal.Problem.Kind;
import io.gossip.memberlist.SeedAddress;
import io.gossip.memberlist.internal.report.Warnings;
import io.gossip.runtime.EventLoop;
import io.gossip.wire.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator why a node stays alone. That no seed answers is normal for the first of several nodes with the same seeds, so the
 * first message is delayed, and the warning comes later still.
 */
final class IsolationWarning {

    private static final Logger log = LoggerFactory.getLogger(Rejoiner.class);

    /** A node counts as isolated when it has been alone for this many maximum delays: a minute by default. */
    private static final int ISOLATED_AFTER = 2;

    /** A message gives the reasons for this many seeds. */
    private static final int FAILURES_SHOWN = 3;

    private final long isolatedAfterNanos;
    private final EventLoop loop;
    private final Warnings warnings;
    private final Map<SeedAddress, String> silentSeeds = new LinkedHashMap<>();
    private final Set<SeedAddress> resolvedSeeds = new HashSet<>();
    private Kind reported = Kind.SEEDS_SILENT;
    private long aloneSince;
    private boolean informed;

    /** Whether a seed's key or certificate has not matched since this node is alone. */
    private boolean rejected;

    private volatile @Nullable String reason;

    IsolationWarning(Duration maxBackoff, EventLoop loop, Warnings warnings) {
        this.isolatedAfterNanos = ISOLATED_AFTER * maxBackoff.toNanos();
        this.loop = loop;
        this.warnings = warnings;
    }

    /** Why the node is isolated, or null if it is not. May be called from any thread. */
    @Nullable
    String reason() {
        return reason;
    }

    /** Called when the node starts or loses its last member. */
    void began() {
        aloneSince = loop.nanoTime();
    }

    /** Called while the node has other members. */
    void ended() {
        reason = null;
        silentSeeds.clear();
        resolvedSeeds.clear();
        rejected = false;
        informed = false;
    }

    /** Called when a seed runs, but its key or certificate does not match. */
    void rejectedBy(InetSocketAddress seed, String failure) {
        if (!rejected) {
            rejected = true;
            informed = true;
            warnings.warn(
                    Kind.SEEDS_REJECT,
                    log,
                    "",
                    "This node cannot join through {}: {}. {}",
                    Address.of(seed),
                    failure,
                    advice());
        }
    }

    /** Called when an attempt with a seed has failed. */
    void failed(SeedAddress seed, String failure, boolean resolved, boolean hasWaited) {
        if (resolved) {
            resolvedSeeds.add(seed);
        } else {
            resolvedSeeds.remove(seed);
        }
        silentSeeds.put(seed, failure);
        if (!informed && hasWaited) {
            informed = true;
            // On the same machine, every unused port refuses the connection; the reason would look like an error.
            log.info(
                    "No seed has answered yet, which is normal for the first node; still trying{}",
                    seed.isLoopback() ? "" : " (" + failure + ")");
        } else if (loop.nanoTime() - aloneSince >= isolatedAfterNanos) {
            Kind kind =
                    rejected ? Kind.SEEDS_REJECT : resolvedSeeds.isEmpty() ? Kind.SEEDS_UNRESOLVED : Kind.SEEDS_SILENT;
            boolean isNews = reason == null || kind != reported;
            reported = kind;
            reason = "none of the configured seeds " + (rejected ? "accepts it: " : "answers: ")
                    + silentSeeds.values().stream().limit(FAILURES_SHOWN).collect(Collectors.joining("; "));
            if (isNews) {
                warnings.warn(kind, log, "", "This node is alone, as {}. {}; still trying", reason, advice());
            }
        }
    }

    private String advice() {
        return rejected
                ? "Check that both nodes have the same key and label, or valid certificates from an authority that both trust"
                : "Check the addresses, that the seeds have the same label as this node, and that TCP and UDP are open between the nodes";
    }
}
