package io.gossip.serf.internal.listener;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Outbox;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes user events or queries to the application, in order. Unlike member events, they cannot be merged, so further ones are dropped while
 * too many wait for slow listeners.
 *
 * @param <T> what the listeners receive
 */
public final class MessageListeners<T> {

    private static final Logger log = LoggerFactory.getLogger(MessageListeners.class);

    /** How long to wait before asking again whether the listeners {@linkplain #areBusy are busy}. */
    public static final long PAUSE_NANOS = 10_000_000;

    private final List<Consumer<T>> listeners;
    private final Outbox outbox;
    private final int max;
    private final Runnable dropped;
    private final LogLimiter limiter;
    private final AtomicInteger waiting = new AtomicInteger();

    /** Messages that wait for the first listener. */
    private final Queue<T> early = new ArrayDeque<>();

    private final int maxEarly;

    /**
     * Creates the connection between one run of a node and its listeners.
     *
     * @param listeners not copied, and changed from any thread
     * @param max how many messages may wait
     * @param maxEarly how many messages wait for the first listener; 0 if those that arrive before it are not meant for
     * it
     * @param dropped called for each message beyond these
     */
    MessageListeners(
            List<Consumer<T>> listeners, EventLoop loop, Outbox outbox, int max, int maxEarly, Runnable dropped) {
        this.listeners = listeners;
        this.outbox = outbox;
        this.max = max;
        this.dropped = dropped;
        this.limiter = new LogLimiter(loop);
        this.maxEarly = maxEarly;
    }

    /** Delivers the messages that wait for the first listener. Must be called on the event loop. */
    void catchUp() {
        List<T> messages = List.copyOf(early);
        early.clear();
        messages.forEach(this::accept);
    }

    /** Whether many messages wait, so that no further ones should be requested. */
    public boolean areBusy() {
        return waiting.get() > max / 2;
    }

    /** A listener goes on handling a message on another thread. May be called from any thread. */
    void began() {
        waiting.incrementAndGet();
    }

    /** It has ended. May be called from any thread. */
    void ended() {
        waiting.decrementAndGet();
    }

    /**
     * Passes a message on. Must be called on the event loop.
     *
     * @return false if it was dropped because too many wait
     */
    public boolean accept(T message) {
        if (listeners.isEmpty()) {
            if (early.size() < maxEarly) {
                early.add(message);
            } else if (maxEarly > 0) {
                drop(
                        maxEarly,
                        "the application has not called Serf.onEvent yet; if it needs no events, let it pass a"
                                + " listener that does nothing");
                return false;
            }
            return true;
        }
        if (!early.isEmpty()) {
            catchUp();
        }
        if (!admits()) {
            return false;
        }
        began();
        outbox.run(() -> {
            ended();
            for (Consumer<T> listener : listeners) {
                outbox.userCode().run("A listener", () -> listener.accept(message));
            }
        });
        return true;
    }

    /** Whether a further message may wait for the listeners. If not, it is reported as dropped. */
    public boolean admits() {
        if (waiting.get() < max) {
            return true;
        }
        drop(max, "the application is too slow");
        return false;
    }

    private void drop(int queued, String why) {
        dropped.run();
        limiter.warn(log, why, "", "Dropped a user event or query: {} are waiting, because {}", queued, why);
    }
}
