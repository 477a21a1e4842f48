package io.gossip.runtime.netty;

import io.gossip.internal.Internal;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LoopFailures;
import io.gossip.runtime.StallListener;
import io.gossip.runtime.Timer;
import io.gossip.runtime.TimerQueue;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The event loop of one node on a Netty event loop. Several nodes may share the latter; each has its own timers.
 *
 * <p>Netty handles the sockets once before it runs due tasks, but reads only a limited amount each time. The pause rule
 * of {@link TimerQueue} makes it continue until the sockets are empty. For this purpose, a transport reports what it
 * reads with {@link #inputHandled()}.
 */
public final class NettyEventLoop implements EventLoop {

    private final io.netty.channel.EventLoop loop;
    private final LoopMemory memory;
    private final int earlierShortages;
    private final LoopFailures failures = new LoopFailures(this);
    private final TimerQueue timers = new TimerQueue(new Driver());

    /**
     * Creates a loop for one node.
     *
     * @param loop the Netty loop that runs it; shut down by its owner
     */
    public NettyEventLoop(io.netty.channel.EventLoop loop) {
        this(loop, new LoopMemory());
    }

    /** Creates a loop that shares its memory with the other loops on the same thread. */
    NettyEventLoop(io.netty.channel.EventLoop loop, LoopMemory memory) {
        this.loop = loop;
        this.memory = memory;
        this.earlierShortages = shortages();
    }

    /**
     * The underlying Netty loop, to register channels with.
     *
     * @return the loop given to the constructor
     */
    public io.netty.channel.EventLoop nettyLoop() {
        return loop;
    }

    /**
     * The memory into which the sockets of this loop are read.
     *
     * @return the same for all loops on one thread
     */
    @Internal
    public LoopMemory memory() {
        return memory;
    }

    /** Records that bytes were read from a socket of this node; must be called on the loop. */
    public void inputHandled() {
        timers.inputHandled();
    }

    /**
     * Records an exception of a callback that is neither a task nor a timer, such as a channel handler; must be called
     * on the loop.
     *
     * @param callback what was called
     * @param cause what it threw
     */
    public void failed(Object callback, Throwable cause) {
        failures.add(callback, cause);
    }

    /**
     * The reason why a node on this loop is not reliable: the loop has ended, or tasks {@linkplain LoopFailures fail}.
     * May be called from any thread.
     *
     * @return empty if there is no problem
     */
    public Optional<Throwable> failure() {
        if (failures.fatal().isEmpty() && loop.isShuttingDown()) {
            return Optional.of(new IllegalStateException("the event loop has ended"));
        }
        if (failures.fatal().isEmpty() && shortages() != earlierShortages) {
            return Optional.of(new OutOfMemoryError("on the event loop"));
        }
        return failures.fatal();
    }

    private int shortages() {
        return loop instanceof OomTolerantEventLoop lasting ? lasting.shortages.get() : 0;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(() -> {
            try {
                task.run();
            } catch (Throwable e) {
                failures.add(task, e);
            }
        });
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        return timers.schedule(delayNanos, task);
    }

    @Override
    public boolean inEventLoop() {
        return loop.inEventLoop();
    }

    @Override
    public void onStall(StallListener listener) {
        timers.onStall(listener);
    }

    private final class Driver implements TimerQueue.Driver {

        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public boolean inEventLoop() {
            return loop.inEventLoop();
        }

        @Override
        public void execute(Runnable task) {
            loop.execute(task);
        }

        @Override
        public Timer wakeUp(long delayNanos, Runnable wakeUp) {
            ScheduledFuture<?> future = loop.schedule(wakeUp, delayNanos, TimeUnit.NANOSECONDS);
            return () -> future.cancel(false);
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // it does not throw
        public void afterNextInput(Runnable round) {
            // Not execute(): Netty runs its task queue until it is empty, but looks for due scheduled tasks only
            // once after each pass over the sockets.
            loop.schedule(round, 0, TimeUnit.NANOSECONDS);
        }

        @Override
        public void failed(Object task, Throwable cause) {
            failures.add(task, cause);
        }
    }
}
