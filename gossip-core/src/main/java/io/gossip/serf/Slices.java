package io.gossip.serf;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a packet to each of many members, a slice at a time. The event loop reads the answers to one slice before it sends the next, or they
 * would overflow the receive buffer of the operating system.
 */
final class Slices {

    /** How many packets are sent at once. */
    static final int MOST_PACKETS = 256;

    private static final long PAUSE_NANOS = Duration.ofMillis(5).toNanos();

    private final EventLoop loop;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private @Nullable Timer pause;

    Slices(EventLoop loop) {
        this.loop = loop;
    }

    /** Sends the first slice at once, unless earlier packets are waiting. */
    void send(List<MemberRow> receivers, Consumer<MemberRow> sender) {
        receivers.forEach(receiver -> waiting.add(() -> sender.accept(receiver)));
        if (pause == null) {
            sendSlice();
        }
    }

    void close() {
        waiting.clear();
        if (pause != null) {
            pause.cancel();
        }
    }

    private void sendSlice() {
        pause = waiting.size() > MOST_PACKETS ? loop.schedule(PAUSE_NANOS, this::sendSlice) : null;
        for (int sent = 0; sent < MOST_PACKETS && !waiting.isEmpty(); sent++) {
            waiting.remove().run();
        }
    }
}
