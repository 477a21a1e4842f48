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

    /** Counted from the last whole list, as for an import. By then, other programs may have got the addresses. */
    static final Duration KEPT_FOR = Duration.ofHours(1);

    private static final Logger log = LoggerFactory.getLogger(RemoteLists.class);

    private final @Nullable RemoteExport export;
    private final SpareLists lists;
    private final LongSupplier nanoTime;
    private volatile CompletableFuture<?> firstAnswer = CompletableFuture.completedFuture(null);
    private volatile @Nullable String trouble;
    private @Nullable Poller poller;
    private long confirmedAt;
    private boolean inOrder;
    private boolean warned;

    /** @param export null if the application calls no cluster from outside */
    public RemoteLists(@Nullable RemoteExport export, SpareLists lists, LongSupplier nanoTime) {
        this.export = export;
        this.lists = lists;
        this.nanoTime = nanoTime;
        this.confirmedAt = nanoTime.getAsLong();
    }

    /** Completes soon, when the lists are no longer empty merely because the application has just started. */
    public CompletableFuture<?> firstAnswer() {
        return firstAnswer;
    }

    /** Why the lists may be out of date; null if they are not. */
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
        boolean expired = nanoTime.getAsLong() - confirmedAt >= KEPT_FOR.toNanos();
        Map<String, List<ServiceInstance>> services =
                expired ? Map.of() : lists.current().remote();
        try {
            services = source.download(services);
            if (source.wasWhole()) {
                confirmedAt = nanoTime.getAsLong();
                if (!inOrder) {
                    log.info("The cluster in gossip.remote.urls offers {} services", services.size());
                }
                inOrder = true;
                warned = false;
            }
            trouble = source.wasWhole() ? null : "the agents may be missing instances: they are starting, or cut off";
        } catch (IOException e) {
            if (!warned) {
                log.warn(
                        "Cannot read the services from gossip.remote.urls, and will keep trying{}: {}",
                        services.isEmpty() ? "" : ". The last lists stay in use for an hour",
                        e.getMessage());
            }
            inOrder = false;
            warned = true;
            trouble = e.getMessage();
        }
        lists.remote(services);
    }
}
