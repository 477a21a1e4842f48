package io.gossip.transport;

import io.gossip.internal.Internal;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;

/**
 * Resolves names like the JVM (hosts file, DNS and its cache), or as the application does, on threads that may block.
 *
 * <p>Literal addresses need no look-up. A look-up that takes too long is abandoned, but its thread remains blocked
 * until the operating system gives up as well. The executor should therefore be small and limited, and not be used for
 * anything else.
 */
@Internal
public final class JdkResolver implements Resolver {

    private static final int THREADS = 2;
    private static final int WAITING = 64;

    private final EventLoop loop;
    private final Executor executor;
    private final long timeoutNanos;
    private final AddressLookup lookup;

    /**
     * Creates a resolver for one node.
     *
     * @param loop the node's event loop
     * @param executor runs the look-ups, which block
     * @param timeout how long a look-up may take
     */
    public JdkResolver(EventLoop loop, Executor executor, Duration timeout) {
        this(loop, executor, timeout, AddressLookup::byName);
    }

    /**
     * Creates a resolver for one node that finds addresses in a different way.
     *
     * @param loop the node's event loop
     * @param executor runs the look-ups, which block
     * @param timeout how long a look-up may take
     * @param lookup finds the addresses of everything that is not a literal address
     */
    public JdkResolver(EventLoop loop, Executor executor, Duration timeout, AddressLookup lookup) {
        this.lookup = lookup;
        this.loop = loop;
        this.executor = executor;
        this.timeoutNanos = timeout.toNanos();
    }

    /**
     * Creates a suitable executor: at most two daemon threads that end when idle, and at most 64 waiting look-ups.
     *
     * @param node the node's name, which becomes part of the threads' names
     * @return a new executor; it does not have to be shut down
     */
    public static Executor newExecutor(String node) {
        return DaemonThreadFactory.executor("gossip-" + node + "-resolver", THREADS, WAITING);
    }

    @Override
    public void resolve(String host, Callback callback) {
        resolveSeed(host, 0, new SeedCallback() {
            @Override
            public void resolved(List<InetSocketAddress> addresses) {
                callback.resolved(
                        addresses.stream().map(InetSocketAddress::getAddress).toList());
            }

            @Override
            public void failed(Throwable cause) {
                callback.failed(cause);
            }
        });
    }

    @Override
    public void resolveSeed(String host, int port, SeedCallback callback) {
        Attempt attempt = new Attempt(callback);
        if (IpLiteral.isLiteral(host)) {
            loop.execute(attempt.run(AddressLookup::byName, host, port));
            return;
        }
        attempt.timeout = loop.schedule(
                timeoutNanos,
                () -> attempt.fail(new TimeoutException("no address for " + host + " after "
                        + Duration.ofNanos(timeoutNanos).toMillis() + " ms")));
        try {
            executor.execute(() -> {
                Runnable outcome = attempt.run(lookup, host, port);
                Tasks.executeUnlessClosed(loop, outcome);
            });
        } catch (RuntimeException e) {
            loop.execute(() -> attempt.fail(e));
        }
    }

    /** One look-up; all methods except {@link #run} must be called on the loop. */
    private static final class Attempt {

        private final SeedCallback callback;
        private boolean done;
        private Timer timeout = () -> {};

        Attempt(SeedCallback callback) {
            this.callback = callback;
        }

        /** Resolves the host, which may block, and returns a task that reports the result. */
        Runnable run(AddressLookup lookup, String host, int port) {
            try {
                List<InetSocketAddress> addresses = List.copyOf(lookup.find(host, port));
                if (addresses.isEmpty() || addresses.stream().anyMatch(InetSocketAddress::isUnresolved)) {
                    throw new UnknownHostException("no resolved address for " + host + ", but " + addresses);
                }
                return () -> succeed(addresses);
            } catch (Exception e) {
                return () -> fail(e);
            }
        }

        private void succeed(List<InetSocketAddress> addresses) {
            if (finish()) {
                callback.resolved(addresses);
            }
        }

        private void fail(Throwable cause) {
            if (finish()) {
                callback.failed(cause);
            }
        }

        private boolean finish() {
            boolean first = !done;
            done = true;
            timeout.cancel();
            return first;
        }
    }
}
