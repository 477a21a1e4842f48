package io.gossip.spring.boot.internal.export;

import io.gossip.discovery.ServiceInstance;
import io.gossip.spring.boot.internal.Poller;
import io.gossip.spring.boot.internal.SpareLists;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the lists of the cluster in {@code gossip.remote.urls} up to date, and tells the user if it cannot. */
public final class RemoteLists {

    /** With the time of a request, a change arrives well within 10 s. */
    private static final Duration PAUSE = Duration.ofSeconds(4);

    /** How long look-ups wait for the first answer. */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(5);

    /** As for an import. By then, other programs may have got the addresses. */
    static final Duration KEPT_FOR = Duration.ofHours(1);

    private static final Logger log = LoggerFactory.getLogger(RemoteLists.class);

    private final @Nullable RemoteExport export;
    private final SpareLists lists;
    private final LongSupplier nanoTime;
    private volatile CompletableFuture<?> firstAnswer = CompletableFuture.completedFuture(null);
    private volatile @Nullable String trouble;
    private @Nullable Poller poller;
    private @Nullable Long answeredAt;

    /** @param export null if the application calls no cluster from outside */
    public RemoteLists(@Nullable RemoteExport export, SpareLists lists, LongSupplier nanoTime) {
        this.export = export;
        this.lists = lists;
        this.nanoTime = nanoTime;
    }

    /** Completes soon, when the lists are no longer empty merely because the application has just started. */
    public CompletableFuture<?> firstAnswer() {
        return firstAnswer;
    }

    /** Why the last download has failed; null if it has not. */
    public @Nullable String trouble() {
        return trouble;
    }

    /** Begins to poll in the background. Idempotent. */
    public synchronized void start() {
        RemoteExport source = export;
        if (source != null && poller == null) {
            CompletableFuture<Boolean> first = new CompletableFuture<Boolean>()
                    .completeOnTimeout(false, FIRST_WAIT.toNanos(), TimeUnit.NANOSECONDS);
            firstAnswer = first;
            poller = new Poller("gossip-remote", PAUSE, () -> {
                poll(source);
                first.complete(true);
            });
        }
    }

    /** Does not wait for a download, which may hang. Idempotent. */
    public synchronized void stop() {
        if (export != null && poller != null) {
            poller.cancel();
            poller = null;
            export.close();
        }
    }

    void poll(RemoteExport source) {
        try {
            Map<String, List<ServiceInstance>> services =
                    source.download(lists.current().remote());
            lists.remote(services);
            if (answeredAt == null || trouble != null) {
                log.info("The cluster in gossip.remote.urls offers {} services", services.size());
            }
            answeredAt = nanoTime.getAsLong();
            trouble = null;
        } catch (IOException e) {
            if (trouble == null) {
                log.warn(
                        "Cannot read the services from gossip.remote.urls, and will keep trying{}: {}",
                        answeredAt == null ? "" : ". The last lists stay in use for an hour",
                        e.getMessage());
            }
            trouble = e.getMessage();
            if (answeredAt != null && nanoTime.getAsLong() - answeredAt >= KEPT_FOR.toNanos()) {
                lists.remote(Map.of());
            }
        }
    }
}
