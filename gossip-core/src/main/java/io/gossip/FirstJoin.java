package io.gossip;

import io.gossip.internal.JoinProgress;
import io.gossip.memberlist.StateQuery;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.serf.Serf;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Tells how a node's first attempt to join ends. A thread of its own waits for that and completes the callers' futures: their code must not
 * run on the event loop, and the thread of the listeners may be the one that waits.
 */
final class FirstJoin {

    private static final String TOO_SLOW = "no seed has answered in time";

    private final Serf serf;
    private final NodeResources resources;
    private final long began;

    /** Completes with the reason that applies if the node is still alone. */
    private final CompletableFuture<String> ended = new CompletableFuture<>();

    /** Callers with the same limit share a thread. */
    private final Map<Duration, CompletableFuture<Optional<String>>> watched = new ConcurrentHashMap<>();

    private FirstJoin(Serf serf, NodeResources resources) {
        this.serf = serf;
        this.resources = resources;
        this.began = resources.environment.loop().nanoTime();
    }

    /** Follows a node that has just started, and starts its search on this machine if it has one. */
    @SuppressWarnings("FutureReturnValueIgnored") // none of them fails
    static FirstJoin begin(Serf serf, NodeResources resources) {
        FirstJoin join = new FirstJoin(serf, resources);
        JoinProgress progress = serf.joinProgress();
        progress.over().thenRun(() -> join.ended.complete(TOO_SLOW));
        var failures = resources.search == null ? progress.failures() : resources.search.start(serf);
        if (resources.snapshotFile != null
                && !resources.snapshotFile.snapshot().members().isEmpty()) {
            return join; // each attempt tries only some of those members
        }
        if (resources.search == null && resources.settings.rejoin().seeds().isEmpty()) {
            join.ended.complete("there is no seed to ask");
        }
        failures.thenAccept(reasons -> {
            if (join.whyAlone().isPresent()) {
                join.ended.complete(
                        reasons.isEmpty() ? "no seed answers except this node itself" : StateQuery.describe(reasons));
            }
        });
        return join;
    }

    /** Whether the attempt has ended, or has lasted as long as it may. */
    boolean isOver(Duration limit) {
        return ended.isDone() || nanosLeft(limit) <= 0;
    }

    /** See {@link GossipNode#firstJoin}. */
    CompletableFuture<Optional<String>> outcome(Duration limit) {
        if (isOver(limit)) {
            return CompletableFuture.completedFuture(whyAlone());
        }
        CompletableFuture<Optional<String>> outcome = new CompletableFuture<>();
        CompletableFuture<Optional<String>> shared = watched.putIfAbsent(limit, outcome);
        if (shared != null) {
            return shared.copy();
        }
        new DaemonThreadFactory("gossip-" + resources.settings.name() + "-first-join")
                .newThread(() -> {
                    try {
                        ended.get(nanosLeft(limit), TimeUnit.NANOSECONDS);
                    } catch (TimeoutException | ExecutionException | InterruptedException notEnded) {
                        // the callers get the state of this moment
                    }
                    watched.remove(limit);
                    outcome.complete(whyAlone());
                })
                .start();
        return outcome.copy();
    }

    private long nanosLeft(Duration limit) {
        // The names of the seeds are resolved first, which may take as long as the exchange.
        long longest = resources.settings.streams().timeout().multipliedBy(2).toNanos();
        return Math.min(Math.max(0, TimeUnit.NANOSECONDS.convert(limit)), longest)
                - (resources.environment.loop().nanoTime() - began);
    }

    private Optional<String> whyAlone() {
        return serf.members().size() > 1 ? Optional.empty() : Optional.of(ended.getNow(TOO_SLOW));
    }
}
