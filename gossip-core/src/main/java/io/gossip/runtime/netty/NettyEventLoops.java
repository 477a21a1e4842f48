package io.gossip.runtime.netty;

import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.Settings;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.Version;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * A few daemon threads that run the event loops of any number of nodes.
 *
 * <p>One thread is sufficient for one node, and two are sufficient for thirty nodes in a test.
 */
public final class NettyEventLoops implements AutoCloseable {

    private static final long SHUTDOWN_TIMEOUT_MILLIS = 1_000;

    private final OwnSelectors selectors = new OwnSelectors();
    private final EventLoopGroup group;
    private final Map<EventLoop, LoopMemory> memories = new ConcurrentHashMap<>();

    /**
     * Creates the threads, each of which is started when it is first needed.
     *
     * @param name name of the threads; a number is added from the second one on
     * @param threads number of threads, at least 1
     * @throws IllegalStateException if Netty is older than 4.2
     */
    public NettyEventLoops(String name, int threads) {
        Settings.atLeast("threads", threads, 1);
        try {
            group =
                    new MultiThreadIoEventLoopGroup(
                            threads, new DaemonThreadFactory(name), NioIoHandler.newFactory(selectors)) {
                        @Override
                        protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... unused) {
                            return new OomTolerantEventLoop(this, executor, handlers);
                        }
                    };
        } catch (NoClassDefFoundError | IncompatibleClassChangeError e) {
            List<String> old = Version.identify(EventLoop.class.getClassLoader()).values().stream()
                    .filter(jar -> jar.artifactVersion().matches("4\\.[01]\\..*"))
                    .map(jar -> jar.artifactId() + "-" + jar.artifactVersion())
                    .toList();
            if (old.isEmpty()) {
                throw e;
            }
            throw new IllegalStateException(
                    "Gossip needs Netty 4.2, but the class path has " + String.join(", ", old) + ". Upgrade all of"
                            + " Netty's jars, or join the cluster through the agent (gossip-agent), which runs beside"
                            + " the program",
                    e);
        }
    }

    /**
     * Creates an event loop for one more node; the threads are used in turn.
     *
     * @return a loop with its own timers
     */
    public NettyEventLoop next() {
        EventLoop thread = group.next();
        return new NettyEventLoop(thread, memories.computeIfAbsent(thread, first -> new LoopMemory()));
    }

    /**
     * Ends the threads and everything that is still registered with them. Waits for at most a second, unless called on
     * one of the threads, and then closes the sockets of those that hang. Close the nodes first.
     */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // it waits no longer than a second
    public void close() {
        closeAsync();
        for (var executor : group) {
            if (executor.inEventLoop()) {
                return;
            }
        }
        if (!group.terminationFuture().awaitUninterruptibly(SHUTDOWN_TIMEOUT_MILLIS)) {
            selectors.closeSockets();
        }
    }

    /**
     * Ends the threads and everything that is still registered with them. Only after that are the addresses of the
     * sockets certain to be free: the operating system releases a closed socket when its loop next polls the sockets,
     * or ends.
     *
     * @return completes when all threads have ended, on a different thread
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the termination future reports the end
    public CompletableFuture<Void> closeAsync() {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        group.terminationFuture().addListener(ended -> closed.complete(null));
        group.shutdownGracefully(0, SHUTDOWN_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        return closed;
    }
}
