package io.gossip.serf.internal.listener;

import io.gossip.runtime.Dispatcher;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Outbox;
import io.gossip.runtime.Subscription;
import io.gossip.runtime.internal.Tasks;
import io.gossip.serf.Coalescing;
import io.gossip.serf.Member;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.NameConflict;
import io.gossip.serf.ReceivedQuery;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.SerfEvent;
import io.gossip.serf.UserEvent;
import io.gossip.snapshot.SnapshotFile;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The listeners of the application. They stay when the node is started again. {@link Serf} describes the methods that have the same names as
 * its own.
 */
public final class Subscriptions {

    /** The way from one run of the node to the listeners. */
    public final class Run {

        public final Listeners members;
        public final MessageListeners<UserEvent> events;
        public final MessageListeners<ReceivedQuery> queries;
        public final MessageListeners<NameConflict> conflicts;
        private final EventLoop loop;
        private final Outbox outbox;
        private final @Nullable SnapshotFile file;
        private final boolean keepsEarlyEvents;

        private Run(SerfConfig config, EventLoop loop, Outbox outbox, Runnable folded, Runnable dropped) {
            this.loop = loop;
            this.outbox = outbox;
            this.file = config.snapshotFile();
            this.keepsEarlyEvents = file != null || config.replayEvents();
            int max = config.memberlist().input().handoffQueueDepth();
            this.members = new Listeners(loop, outbox, max, folded, memberListeners);
            this.events =
                    new MessageListeners<>(eventListeners, loop, outbox, max, keepsEarlyEvents ? max : 0, dropped);
            this.queries = new MessageListeners<>(queryListeners, loop, outbox, max, 0, dropped);
            this.conflicts = new MessageListeners<>(conflictListeners, loop, outbox, max, 0, () -> {});
        }

        /** Adds a listener that knows no member yet. */
        public void subscribe(Coalescing periods, Consumer<List<MemberEvent>> listener) {
            Subscriptions.this.subscribe(periods, List.of(), listener);
        }

        /** Runs a task for a listener after some time. Called by the dispatcher, which also runs the task. */
        private void later(Runnable task, long nanos) {
            try {
                loop.schedule(nanos, () -> outbox.run(task));
            } catch (RejectedExecutionException closed) {
                // the node has been closed since it reported the event
            }
        }
    }

    private final CopyOnWriteArrayList<Consumer<? super SerfEvent>> memberListeners;
    private final CopyOnWriteArrayList<Consumer<UserEvent>> eventListeners = new CopyOnWriteArrayList<>();
    private final CopyOnWriteArrayList<Consumer<ReceivedQuery>> queryListeners = new CopyOnWriteArrayList<>();
    private final CopyOnWriteArrayList<Consumer<NameConflict>> conflictListeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable Run latest;

    /**
     * Creates the subscriptions of one application.
     *
     * @param listeners get all events about members from the first one on
     */
    public Subscriptions(List<Consumer<? super SerfEvent>> listeners) {
        this.memberListeners = new CopyOnWriteArrayList<>(listeners);
    }

    /**
     * Connects the listeners with a run of the node that is about to start.
     *
     * @param folded called each time an event about a member is merged into another
     * @param dropped called for each user event or query that is dropped because too many wait
     */
    public Run connect(SerfConfig config, EventLoop loop, Outbox outbox, Runnable folded, Runnable dropped) {
        Run run = new Run(config, loop, outbox, folded, dropped);
        latest = run;
        return run;
    }

    public Subscription subscribe(Consumer<? super SerfEvent> listener) {
        return add(memberListeners, listener);
    }

    /** Like {@link Serf#subscribe(Coalescing, Consumer)}, for a listener that knows the given members. */
    public Subscription subscribe(Coalescing periods, List<Member> known, Consumer<List<MemberEvent>> listener) {
        Coalescer.MemberChanges changes = new Coalescer.MemberChanges(known);
        Coalescer<MemberEvent> coalescer = new Coalescer<>(periods, this::later, events -> {
            List<MemberEvent> combined = changes.combine(events);
            if (!combined.isEmpty()) {
                listener.accept(combined);
            }
        });
        return both(
                subscribe(event -> {
                    if (event instanceof MemberEvent change) {
                        coalescer.accept(change);
                    }
                }),
                coalescer::close);
    }

    public Subscription onEvent(Consumer<UserEvent> listener) {
        return onReceivedEvent(recording(listener));
    }

    public Subscription onEvent(Dispatcher dispatcher, Consumer<UserEvent> listener) {
        AtomicBoolean open = new AtomicBoolean(true);
        Consumer<UserEvent> recording = recording(listener);
        Subscription subscription = onReceivedEvent(event -> {
            MessageListeners<UserEvent> events = run().events;
            events.began();
            dispatcher.dispatch(() -> {
                try {
                    if (open.get()) {
                        recording.accept(event);
                    }
                } finally {
                    events.ended();
                }
            });
        });
        return both(() -> open.set(false), subscription);
    }

    public Subscription onEvent(Coalescing periods, Consumer<UserEvent> listener) {
        Consumer<UserEvent> recording = recording(listener);
        Coalescer<UserEvent> coalescer = new Coalescer<>(
                periods,
                this::later,
                events -> Coalescer.latest(events)
                        .forEach(event -> run().outbox.userCode().run("A listener", () -> recording.accept(event))));
        return both(
                onReceivedEvent(event -> (event.coalesce() ? coalescer : recording).accept(event)), coalescer::close);
    }

    /** Adds a listener that has to record the events. */
    private Subscription onReceivedEvent(Consumer<UserEvent> listener) {
        Subscription subscription = add(eventListeners, listener);
        Run run = latest;
        if (run != null && run.keepsEarlyEvents) {
            Tasks.executeUnlessClosed(run.loop, run.events::catchUp);
        }
        return subscription;
    }

    /** Records each event in the snapshot file just before the listener gets it. Until then, members send it again after a restart. */
    private Consumer<UserEvent> recording(Consumer<UserEvent> listener) {
        return event -> {
            SnapshotFile file = run().file;
            if (file != null) {
                file.eventTime(event.time());
            }
            listener.accept(event);
        };
    }

    public Subscription onQuery(String name, Consumer<ReceivedQuery> handler) {
        return add(queryListeners, query -> {
            if (query.name().equals(name)) {
                handler.accept(query);
            }
        });
    }

    public Subscription onNameConflict(Consumer<NameConflict> listener) {
        return add(conflictListeners, listener);
    }

    private void later(Runnable task, long nanos) {
        run().later(task, nanos);
    }

    private Run run() {
        Run run = latest;
        if (run == null) {
            throw new IllegalStateException("the node has not been created yet");
        }
        return run;
    }

    private static Subscription both(Subscription one, Subscription other) {
        return () -> {
            one.close();
            other.close();
        };
    }

    private static <T> Subscription add(List<? super Consumer<T>> listeners, Consumer<? super T> listener) {
        // A separate object for each subscription, so that a listener subscribed twice can cancel one of them.
        Consumer<T> subscribed = listener::accept;
        listeners.add(subscribed);
        return () -> listeners.remove(subscribed);
    }
}
