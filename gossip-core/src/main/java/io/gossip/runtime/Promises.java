package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The futures that callers are waiting for. Owned by the event loop, and completed by the dispatcher after all earlier
 * events. When the node is closed, the remaining ones fail, so that no caller waits forever.
 */
@Internal
public final class Promises {

    private final Outbox outbox;
    private final Set<Promise<?>> open = new LinkedHashSet<>();

    /**
     * Creates an empty set of futures.
     *
     * @param outbox completes the futures
     */
    public Promises(Outbox outbox) {
        this.outbox = outbox;
    }

    /**
     * Registers a future.
     *
     * @param <T> type of the result
     * @param future from now on only completed through the promise
     * @return completes the future
     */
    public <T> Promise<T> take(CompletableFuture<T> future) {
        Promise<T> promise = new Promise<>(future);
        open.add(promise);
        return promise;
    }

    /**
     * Fails all open futures.
     *
     * @param cause the reason
     */
    public void failAll(Exception cause) {
        List<Promise<?>> left = new ArrayList<>(open);
        left.forEach(promise -> promise.fail(cause));
    }

    /**
     * A future that is completed once; further calls are ignored.
     *
     * @param <T> type of the result
     */
    public final class Promise<T> {

        private final CompletableFuture<T> future;

        private Promise(CompletableFuture<T> future) {
            this.future = future;
        }

        /**
         * Completes the future.
         *
         * @param value the result
         */
        public void complete(@Nullable T value) {
            if (open.remove(this)) {
                outbox.run(() -> future.complete(value));
            }
        }

        /**
         * Fails the future.
         *
         * @param cause the reason
         */
        public void fail(Throwable cause) {
            if (open.remove(this)) {
                outbox.run(() -> future.completeExceptionally(cause));
            }
        }
    }
}
