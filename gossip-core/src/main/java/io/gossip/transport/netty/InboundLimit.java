package io.gossip.transport.netty;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of accepted streams, overall and for each address, and closes further ones immediately.
 *
 * <p>If accepting fails, usually because there are no file descriptors left, it pauses for 5 ms, and twice as long
 * after each further failure, up to a second, as Go's memberlist does. Otherwise the waiting connection would keep the
 * loop busy.
 */
final class InboundLimit extends InboundHandler {

    private static final Logger log = LoggerFactory.getLogger(InboundLimit.class);

    private static final long FIRST_REST_NANOS = 5_000_000L;
    private static final long MAX_REST_NANOS = 1_000_000_000L;

    private final EventLoop loop;
    private final LogLimiter limiter;
    private final int maxOverall;
    private final int maxPerPeer;
    private final Consumer<InetSocketAddress> onRefused;
    private final Map<InetAddress, Integer> perPeer = new HashMap<>();

    /** The peer of each stream, by the future of its end. */
    private final Map<Future<Void>, InetAddress> counted = new HashMap<>();

    private long restNanos = FIRST_REST_NANOS;

    /** Only written on the loop, but read from any thread. */
    private volatile long refused;

    /**
     * Creates a limit without open streams.
     *
     * @param onRefused called for each stream that is closed, and logs it
     */
    InboundLimit(
            EventLoop loop, LogLimiter limiter, int maxOverall, int maxPerPeer, Consumer<InetSocketAddress> onRefused) {
        this.loop = loop;
        this.limiter = limiter;
        this.maxOverall = maxOverall;
        this.maxPerPeer = maxPerPeer;
        this.onRefused = onRefused;
    }

    /** Number of streams that were closed because of a limit. */
    long refused() {
        return refused;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        Channel accepted = (Channel) message;
        restNanos = FIRST_REST_NANOS;
        if (!(accepted.remoteAddress() instanceof InetSocketAddress remote)) {
            accepted.unsafe().closeForcibly(); // already closed by the peer
            return;
        }
        if (admits(remote)) {
            count(remote, accepted.closeFuture());
            ctx.fireChannelRead(accepted);
        } else {
            accepted.unsafe().closeForcibly();
        }
    }

    /** Whether a peer may open another stream; reports the refusal if not. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
    boolean admits(InetSocketAddress remote) {
        if (counted.size() < maxOverall && perPeer.getOrDefault(remote.getAddress(), 0) < maxPerPeer) {
            return true;
        }
        refused++;
        onRefused.accept(remote);
        return false;
    }

    /** Counts a stream until it has ended. */
    void count(InetSocketAddress remote, Future<Void> ended) {
        counted.put(ended, remote.getAddress());
        perPeer.merge(remote.getAddress(), 1, Integer::sum);
        ended.addListener(closed -> release(ended));
    }

    /** Stops counting a stream, even if it has not ended yet. Has no effect when repeated. */
    void release(Future<Void> ended) {
        InetAddress peer = counted.remove(ended);
        if (peer != null) {
            perPeer.computeIfPresent(peer, (address, count) -> count == 1 ? null : count - 1);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        limiter.log("accept", "", more -> log.warn("Failed to accept a stream ({} more like this)", more, cause));
        ctx.channel().config().setAutoRead(false);
        loop.schedule(restNanos, () -> ctx.channel().config().setAutoRead(true));
        restNanos = Math.min(2 * restNanos, MAX_REST_NANOS);
    }
}
