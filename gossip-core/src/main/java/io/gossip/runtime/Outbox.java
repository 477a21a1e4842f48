package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Passes information to user code in order: first the new state becomes visible, then its watchers are notified, then
 * the submitted user code runs, such as event listeners and completions of futures, in the order in which it was
 * submitted.
 *
 * <p>Everything submitted in one step of the event loop goes out together at the end of the step. Unless stated
 * otherwise, methods must be called on the event loop.
 *
 * <p>So a listener always sees the change that it is notified of, and a push/pull that changes a thousand members
 * copies the member list once.
 */
@Internal
public final class Outbox {

    private final EventLoop loop;
    private final Dispatcher dispatcher;
    private final BooleanSupplier publish;
    private final UserCode userCode;
    private final List<Runnable> watchers;
    private final AtomicBoolean watchersWait = new AtomicBoolean();
    private final AtomicBoolean watchersUntold = new AtomicBoolean();
    private List<Consumer<Executor>> waiting = new ArrayList<>();
    private boolean scheduled;

    /**
     * Creates an empty outbox.
     *
     * @param loop the node's event loop
     * @param dispatcher runs the user code
     * @param publish makes the latest state visible to all threads and returns whether there is a new one; called on
     *     the loop
     */
    public Outbox(EventLoop loop, Dispatcher dispatcher, BooleanSupplier publish) {
        this(loop, dispatcher, publish, new CopyOnWriteArrayList<>());
    }

    /**
     * Creates an empty outbox that takes over the subscriptions of a closed one.
     *
     * @param loop the node's event loop
     * @param dispatcher runs the user code
     * @param publish makes the latest state visible to all threads and returns whether there is a new one; called on
     *     the loop
     * @param watchers the subscriptions of {@link #onPublished}; not copied, and changed from any thread
     */
    public Outbox(
            EventLoop loop, Dispatcher dispatcher, BooleanSupplier publish, CopyOnWriteArrayList<Runnable> watchers) {
        this.loop = loop;
        this.dispatcher = dispatcher;
        this.publish = publish;
        this.watchers = watchers;
        this.userCode = new UserCode(loop::nanoTime);
    }

    /**
     * Adds a watcher that is called after a new state has been published. If several states are published before it is
     * called, it is called once. May be called from any thread.
     *
     * @param watcher called by the dispatcher; exceptions are logged
     * @return ends the subscription
     */
    public Subscription onPublished(Runnable watcher) {
        // A new object for each subscription, so that a watcher subscribed twice can end one of the two.
        Runnable subscribed = () -> watcher.run();
        watchers.add(subscribed);
        return () -> watchers.remove(subscribed);
    }

    /**
     * Runs user code after everything that was submitted before.
     *
     * @param task run by the dispatcher; exceptions are logged
     */
    public void run(Runnable task) {
        runOncePublished(way -> way.execute(task));
    }

    /**
     * Like {@link #run}, but the task is only determined when readers see the new state. Otherwise user code that is
     * already running could learn of a change before it is visible.
     *
     * @param decision called once on the loop; must immediately pass what to run to the given executor, and must not
     *     throw
     */
    public void runOncePublished(Consumer<Executor> decision) {
        waiting.add(decision);
        changed();
    }

    /** Requests that a new state is published, with or without user code to run. */
    public void changed() {
        if (!scheduled) {
            scheduled = true;
            loop.execute(this::flush);
        }
    }

    /** Sends everything immediately and not at the end of the step. */
    public void flush() {
        scheduled = false;
        // A watcher that has not been notified of the previous state yet will find the latest one.
        if (publish.getAsBoolean() && !watchers.isEmpty()) {
            watchersUntold.set(true);
            if (!watchersWait.getAndSet(true)) {
                dispatcher.dispatch(this::watchersTurn);
            }
        }
        List<Consumer<Executor>> decisions = waiting;
        waiting = new ArrayList<>();
        List<Runnable> tasks = new ArrayList<>(decisions.size());
        decisions.forEach(decision -> decision.accept(tasks::add));
        if (!tasks.isEmpty()) {
            dispatcher.dispatch(() -> tasks.forEach(this::guarded));
        }
    }

    /** Notifies the watchers of a new state, unless they have already been notified; must be called by the dispatcher. */
    public void tellWatchers() {
        if (watchersUntold.getAndSet(false)) {
            watchers.forEach(this::guarded);
        }
    }

    /**
     * Runs application code inside submitted tasks; must be used by the dispatcher only.
     *
     * @return the same object each time
     */
    public UserCode userCode() {
        return userCode;
    }

    private void watchersTurn() {
        watchersWait.set(false);
        tellWatchers();
    }

    private void guarded(Runnable task) {
        userCode.run("A listener", task);
    }
}
