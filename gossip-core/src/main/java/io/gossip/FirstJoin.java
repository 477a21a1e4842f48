package io.gossip;

import io.gossip.memberlist.Environment;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.StateQuery;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfState;
import io.gossip.snapshot.SnapshotFile;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Finds out, on request, how a node's first attempt to join ends.
 *
 * <p>The node keeps trying in the background and reports no failure. So if it is still alone after a moment, the seeds are asked whether
 * there is anyone to wait for. That is a {@link StateQuery} and not a second join, which would contact every address of every seed.
 *
 * <p>A thread of its own polls the members. A subscription would never be called while a listener of the node waits for the outcome.
 */
final class FirstJoin {

    /** Most joins end within this time, and the seeds are then not asked twice. */
    private static final Duration USUAL = Duration.ofMillis(250);

    private static final int MILLIS_BETWEEN_LOOKS = 5;

    private final MemberlistConfig config;
    private final Environment environment;
    private final @Nullable InetSocketAddress searchesFrom;
    private final boolean remembersMembers;
    private final long began;
    private final AtomicBoolean asked = new AtomicBoolean();

    /** Callers with the same limit share a thread. */
    private final Map<Duration, CompletableFuture<Optional<String>>> watched = new ConcurrentHashMap<>();

    /** Why no seed leads to a cluster; null until all have been asked, and if one does. */
    private volatile @Nullable String silence;

    /** @param bind the configured address, at which a search on this machine begins */
    FirstJoin(MemberlistConfig config, Environment environment, Surroundings surroundings, InetSocketAddress bind) {
        this.config = config;
        this.environment = environment;
        this.began = environment.loop().nanoTime();
        this.searchesFrom = surroundings.search() == null ? null : bind;
        SnapshotFile file = surroundings.snapshotFile();
        this.remembersMembers = file != null && !file.snapshot().members().isEmpty();
        if (config.rejoin().seeds().isEmpty() && searchesFrom == null && !remembersMembers) {
            silence = "there is no seed to ask";
        }
    }

    /** See {@link GossipNode#firstJoin}. */
    CompletableFuture<Optional<String>> outcome(Serf serf, Duration limit) {
        if (hasEnded(serf, limit)) {
            return CompletableFuture.completedFuture(whyAlone(serf));
        }
        CompletableFuture<Optional<String>> outcome = new CompletableFuture<>();
        CompletableFuture<Optional<String>> shared = watched.putIfAbsent(limit, outcome);
        if (shared != null) {
            return shared.copy();
        }
        new DaemonThreadFactory("gossip-" + config.name() + "-first-join")
                .newThread(() -> {
                    try {
                        watch(serf, limit);
                    } finally {
                        watched.remove(limit);
                        outcome.complete(whyAlone(serf));
                    }
                })
                .start();
        return outcome.copy();
    }

    private boolean hasEnded(Serf serf, Duration limit) {
        // The names of the seeds are resolved first, which may take as long as the exchange.
        Duration longest = config.streams().timeout().multipliedBy(2).plus(USUAL);
        return (!isAlone(serf) && !serf.attachments().current().awaited())
                || serf.state() != SerfState.ALIVE
                || (silence != null && !remembersMembers)
                || hasPassed(limit)
                || hasPassed(longest);
    }

    private Optional<String> whyAlone(Serf serf) {
        String known = silence;
        return isAlone(serf) ? Optional.of(known != null ? known : "no seed has answered in time") : Optional.empty();
    }

    private void watch(Serf serf, Duration limit) {
        try {
            while (!hasEnded(serf, limit)) {
                if (hasPassed(USUAL) && asked.compareAndSet(false, true)) {
                    askSeeds();
                }
                Thread.sleep(MILLIS_BETWEEN_LOOKS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RejectedExecutionException closed) {
            // the node has been closed
        }
    }

    private void askSeeds() {
        MemberlistConfig withSeeds = searchesFrom == null
                ? config
                : config.toBuilder()
                        .seeds(LocalSearch.seeds(searchesFrom, config))
                        .build();
        CompletableFuture<List<Node>> unused = StateQuery.ask(
                        withSeeds,
                        environment.loop(),
                        environment.transport(),
                        environment.resolver(),
                        environment.nonces(),
                        this::hasOthers)
                .whenComplete((members, failure) -> {
                    if (failure != null) {
                        silence = String.valueOf(failure.getMessage());
                    } else if (!hasOthers(members)) {
                        silence = "no seed answers except this node itself";
                    }
                });
    }

    private boolean hasOthers(Collection<Node> members) {
        return members.stream().anyMatch(member -> !member.name().equals(config.name()));
    }

    private static boolean isAlone(Serf serf) {
        return serf.members().size() <= 1;
    }

    private boolean hasPassed(Duration time) {
        return environment.loop().nanoTime() - began >= TimeUnit.NANOSECONDS.convert(time);
    }
}
