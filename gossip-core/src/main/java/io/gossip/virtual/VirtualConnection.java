package io.gossip.virtual;

import io.gossip.internal.HoldableStream;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.transport.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One end of a stream in a {@link VirtualNetwork}. Data arrives in order and without loss, but may be delayed and split into different
 * segments.
 */
final class VirtualConnection implements Connection, HoldableStream {

    private static final long SECOND = 1_000_000_000;

    private final VirtualNetwork network;
    private final VirtualTransport owner;
    private final InetSocketAddress remote;
    private final boolean secure;
    private @Nullable ConnectionHandler handler;
    private @Nullable VirtualConnection peer;
    private boolean open = true;
    private boolean stalled;
    private long lastArrivalNanos;

    /** Whether it counts as an inbound stream of its owner. */
    private boolean inbound;

    private int receivedBytes;

    VirtualConnection(
            VirtualNetwork network,
            VirtualTransport owner,
            InetSocketAddress remote,
            @Nullable ConnectionHandler handler,
            boolean secure) {
        this.network = network;
        this.owner = owner;
        this.remote = remote;
        this.secure = secure;
        this.handler = handler;
        this.lastArrivalNanos = owner.now();
    }

    /** Connects both ends. Data from the other end arrives only after this end has been opened. */
    void join(VirtualConnection theirs, long openAfterNanos) {
        peer = theirs;
        theirs.peer = this;
        theirs.lastArrivalNanos = owner.now() + openAfterNanos;
    }

    boolean isOpen() {
        return open;
    }

    void accepted() {
        Transport.Handler acceptor = owner.handler();
        if (open && acceptor != null && !owner.takesStreamOf(remote)) {
            acceptor.connectionRefused(remote);
            abort();
        } else if (open && acceptor != null) {
            owner.loop().work(owner.streamCost());
            owner.streamAccepted(remote);
            inbound = true;
            handler = acceptor.connectionAccepted(this);
        }
    }

    void opened() {
        if (open && handler != null) {
            owner.loop().work(owner.streamCost());
            handler.opened(this);
        }
    }

    @Override
    public void hold() {
        if (inbound) {
            inbound = false;
            owner.streamClosed(remote, receivedBytes);
        }
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return remote;
    }

    @Override
    public boolean isSecure() {
        return secure;
    }

    @Override
    public void send(ByteBuffer bytes) {
        if (!open) {
            return;
        }
        VirtualConnection to = peer;
        if (to == null) {
            return;
        }
        InetSocketAddress here = owner.localAddress();
        InetSocketAddress there = to.owner.localAddress();
        network.streamSent(here, there, bytes);
        long nanosPerByte = network.streamNanosPerByte(here, there);
        int longest = nanosPerByte == 0
                ? network.segmentBytes()
                : (int) Math.max(1, Math.min(network.segmentBytes(), SECOND / nanosPerByte));
        ByteBuffer source = bytes.duplicate();
        while (source.hasRemaining()) {
            boolean resets = network.resetsStream(here, there);
            int length = Math.min(source.remaining(), longest);
            byte[] segment = new byte[resets ? (length + 1) / 2 : length];
            source.get(segment);
            toPeer(segment.length * nanosPerByte, theirs -> theirs.receive(segment));
            if (resets) {
                abort();
                return;
            }
        }
    }

    @Override
    public void close() {
        if (open) {
            toPeer(0, theirs -> theirs.end(null));
            end(null);
        }
    }

    @Override
    public void abort() {
        if (open) {
            toPeer(0, theirs -> theirs.end(new IOException("Connection reset by peer")));
            end(new IOException("Connection aborted"));
        }
    }

    /** Called when the stream could not be opened. The other end may have accepted it already; the operating system then resets it. */
    void fail(Throwable cause) {
        if (open) {
            toPeer(0, theirs -> theirs.end(new IOException("Connection reset by peer")));
            end(cause);
        }
    }

    /** Closes this end without notifying the other one. */
    void vanish() {
        open = false;
        owner.forget(this);
    }

    private void receive(byte[] segment) {
        if (open && handler != null) {
            receivedBytes += segment.length;
            if (inbound) {
                owner.streamBytes(segment.length);
            }
            handler.received(this, ByteBuffer.wrap(segment));
        }
    }

    private void end(@Nullable Throwable cause) {
        if (!open) {
            return;
        }
        open = false;
        owner.forget(this);
        owner.loop().later(0, () -> {
            if (handler != null) {
                handler.closed(cause);
            }
            if (inbound) {
                owner.streamClosed(remote, receivedBytes);
            }
        });
    }

    private void toPeer(long nanos, Consumer<VirtualConnection> step) {
        VirtualConnection to = peer;
        if (to != null) {
            owner.whenSending(() -> send(to, nanos, step));
        }
    }

    private void send(VirtualConnection to, long nanos, Consumer<VirtualConnection> step) {
        // A stream has no gaps: once blocked, it delivers nothing more, even after the block has ended.
        stalled |= !network.streamsPass(owner.localAddress(), to.owner.localAddress());
        if (stalled) {
            return;
        }
        long now = owner.now();
        long delay = network.streamDelay(owner.localAddress(), to.owner.localAddress());
        // Keeps segments in order despite jitter; each one starts after the previous one has been transmitted.
        lastArrivalNanos = now + Math.max(delay, lastArrivalNanos - now) + nanos;
        to.owner.arrive(lastArrivalNanos - now, () -> step.accept(to));
    }
}
