package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.internal.Loopback;
import io.gossip.runtime.DaemonThreadFactory;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Finds out whether an instance accepts connections, by opening one and closing it without sending anything. The
 * exception of an HTTP client cannot tell: the client may have followed a redirect, and an interceptor may have made a
 * call of its own.
 *
 * <p>Tests have threads of their own, because looking up a host name has no timeout, and because those who wait for a
 * test may occupy all threads of a shared pool.
 *
 * <p>A test does not use the proxy of the HTTP client. If a firewall refuses direct connections to some instances,
 * their calls go to the others, unless {@code gossip.loadbalancer.retry-refused} is false.
 */
public final class ConnectionTests {

    /** The result of a test. */
    public enum Result {
        /** The connection was opened. */
        ACCEPTED,
        /** The host, or a firewall or router on the way, refused it. */
        REFUSED,
        /** The host has not answered in time, or its name is unknown. */
        UNKNOWN
    }

    private static final int TIMEOUT_MILLIS = 500;

    /** Has at most one task for each instance. */
    private final Executor threads = DaemonThreadFactory.executor("gossip-connection-test", 8, Integer.MAX_VALUE);

    private final Map<InstanceAddress, CompletableFuture<Result>> running = new ConcurrentHashMap<>();

    private final boolean loopbackOnly;

    /** @param loopbackOnly true in an application's tests, which make up the addresses of other hosts */
    public ConnectionTests(boolean loopbackOnly) {
        this.loopbackOnly = loopbackOnly;
    }

    /**
     * Begins a test, or joins the one that is running for this address.
     *
     * @param address the instance
     * @return completes normally within half a second; shared, so it must not be cancelled
     */
    public CompletableFuture<Result> test(InstanceAddress address) {
        if (loopbackOnly && !Loopback.is(address.host())) {
            return CompletableFuture.completedFuture(Result.UNKNOWN);
        }
        CompletableFuture<Result> test = new CompletableFuture<>();
        CompletableFuture<Result> earlier = running.putIfAbsent(address, test);
        if (earlier != null) {
            return earlier;
        }
        threads.execute(() -> {
            Result result = connect(address);
            running.remove(address);
            test.complete(result);
        });
        return test.completeOnTimeout(Result.UNKNOWN, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static Result connect(InstanceAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
            return Result.ACCEPTED;
        } catch (ConnectException | NoRouteToHostException e) {
            return Result.REFUSED;
        } catch (IOException | IllegalArgumentException e) {
            return Result.UNKNOWN;
        }
    }
}
