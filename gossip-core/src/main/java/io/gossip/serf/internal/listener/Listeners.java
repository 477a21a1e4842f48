package io.gossip.serf.internal.listener;

import io.gossip.runtime.Backlog;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Outbox;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.MemberEventSums;
import io.gossip.serf.SerfEvent;
import java.util.List;
import java.util.function.Consumer;

/**
 * The event listeners. Each gets the events in order, through the {@link Outbox}. If listeners are too slow, events of the same member are
 * merged into one.
 */
public final class Listeners {

    private final Outbox outbox;
    private final Backlog<MemberEvent, MemberEvent.Type> events;
    private final Runnable folded;
    private final List<Consumer<? super SerfEvent>> listeners;

    /**
     * Creates the list of listeners.
     *
     * @param max how many events may wait unmerged
     * @param folded called each time an event is merged into another
     * @param listeners not copied, and changed from any thread
     */
    public Listeners(
            EventLoop loop, Outbox outbox, int max, Runnable folded, List<Consumer<? super SerfEvent>> listeners) {
        this.outbox = outbox;
        this.events = new Backlog<>(loop::nanoTime, max, new MemberEventSums(), this::tell);
        this.folded = folded;
        this.listeners = listeners;
    }

    /** Reports an event to all listeners. Must be called on the event loop. */
    public void emit(MemberEvent event) {
        outbox.runOncePublished(way -> {
            if (!events.add(event, way)) {
                folded.run();
            }
        });
    }

    /** Calls all listeners. Must be called by the dispatcher. */
    public void tell(MemberEvent event) {
        outbox.tellWatchers(); // their own task may be queued behind this one
        for (Consumer<? super SerfEvent> listener : listeners) {
            outbox.userCode().run("A listener", () -> listener.accept(event));
        }
    }
}
