package io.gossip.spring.boot.test;

import io.gossip.memberlist.Environment;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.OrderedDispatcher;
import io.gossip.runtime.StallListener;
import io.gossip.runtime.Timer;
import io.gossip.spring.boot.internal.Poller;
import io.gossip.virtual.VirtualEventLoop;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Address;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A virtual network whose time passes by itself, so that an application can wait for its node as usual. A test can skip ahead.
 *
 * <p>All nodes run on one thread, because virtual time is not thread-safe. Other threads may use them like any node.
 */
final class RunningNetwork implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(RunningNetwork.class);

    /** So short that the application does not notice. Time passes slightly slower than in reality, and not at all while the JVM is paused. */
    private static final Duration STEP = Duration.ofMillis(10);

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random = new SplittableRandom();
    private final VirtualNetwork network = new VirtualNetwork(time, random);
    private volatile long nanos = time.nanoTime();
    private volatile boolean stopped;
    private volatile @Nullable Thread thread;
    private final ExecutorService executor =
            Executors.newSingleThreadExecutor(new DaemonThreadFactory("gossip-virtual-network"));
    private final Poller clock;

    RunningNetwork() {
        step(); // finds out which thread runs the nodes
        clock = new Poller("gossip-virtual-clock", STEP, this::step);
    }

    private void step() {
        CompletableFuture.runAsync(() -> advance(stopped ? Duration.ZERO : STEP), executor)
                .join();
    }

    /** Returns an environment for a node at an unused address. */
    Environment open(String name, Address address) {
        return call(() -> {
            String host = address.socketAddress().getAddress().getHostAddress();
            VirtualTransport transport = network.bind(host, address.port());
            return new Environment(
                    new Loop(transport.eventLoop()),
                    transport,
                    network.resolver(),
                    random,
                    random,
                    OrderedDispatcher.onOwnThread(name));
        });
    }

    /** Pauses a node, as a long garbage collection would, or ends the pause. */
    void pause(Environment node, boolean paused) {
        VirtualEventLoop loop = ((VirtualTransport) node.transport()).eventLoop();
        call(() -> {
            if (paused) {
                loop.pause();
            } else {
                loop.resume();
            }
            return loop;
        });
    }

    /** Stops the time until it is started again. It still passes in {@link #skipUntil}. */
    void stop(boolean stopped) {
        this.stopped = stopped;
    }

    /** Skips ahead until a condition is true, which is checked after each event. Returns false if it is still false after the limit. */
    boolean skipUntil(BooleanSupplier condition, Duration limit) {
        return call(() -> {
            boolean met = time.advanceUntil(condition, limit);
            advance(Duration.ZERO);
            return met;
        });
    }

    @Override
    public void close() {
        clock.stop();
        executor.shutdownNow();
    }

    private <T> T call(Supplier<T> question) {
        return CompletableFuture.supplyAsync(question, executor).join();
    }

    private void advance(Duration duration) {
        thread = Thread.currentThread();
        time.advance(duration);
        nanos = time.nanoTime();
        time.takeFailures().forEach(failure -> log.error("A node has failed in the virtual network", failure));
    }

    private boolean isHere() {
        return Thread.currentThread() == thread;
    }

    /** A node's event loop, which any thread may use. */
    private final class Loop implements EventLoop {

        private final VirtualEventLoop loop;

        Loop(VirtualEventLoop loop) {
            this.loop = loop;
        }

        @Override
        public long nanoTime() {
            return isHere() ? loop.nanoTime() : nanos;
        }

        @Override
        public void execute(Runnable task) {
            if (isHere()) {
                loop.execute(task);
            } else {
                executor.execute(() -> {
                    loop.execute(task);
                    advance(Duration.ZERO);
                });
            }
        }

        @Override
        public Timer schedule(long delayNanos, Runnable task) {
            if (isHere()) {
                return loop.schedule(delayNanos, task);
            }
            CompletableFuture<Timer> timer =
                    CompletableFuture.supplyAsync(() -> loop.schedule(delayNanos, task), executor);
            return () -> {
                CompletableFuture<Void> unused = timer.thenAcceptAsync(Timer::cancel, executor);
            };
        }

        @Override
        public boolean inEventLoop() {
            return isHere() && loop.inEventLoop();
        }

        @Override
        public void onStall(StallListener listener) {
            loop.onStall(listener);
        }
    }
}
