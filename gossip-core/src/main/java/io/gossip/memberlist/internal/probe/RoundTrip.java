package io.gossip.memberlist.internal.probe;

import io.gossip.memberlist.internal.link.PendingAcks;
import io.gossip.runtime.Printable;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.transport.Transport;
import io.gossip.wire.Address;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Ping;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A single ping for the application to measure the round-trip time (protocol reference, section 8.6). It neither causes
 * a suspicion nor changes the health score.
 */
public final class RoundTrip implements PendingAcks.Listener, Transport.SendListener {

    /** Receives the result, exactly once. */
    public interface Listener {

        /** The node answered; the time starts after the ping has been sent. */
        void answered(Duration roundTrip);

        /** The node did not answer, or the ping could not be sent. */
        void failed(Exception why);
    }

    private final Probe.Tools tools;
    private final String name;
    private final InetSocketAddress to;
    private final Listener listener;
    private final long sequence;
    private @Nullable Timer timeout;
    private long sentAt;
    private boolean decided;

    /** Creates a ping without sending it. */
    public RoundTrip(Probe.Tools tools, String name, Address address, Listener listener) {
        this.tools = tools;
        this.name = name;
        this.to = address.socketAddress();
        this.listener = listener;
        this.sequence = tools.pendingAcks().newNumber();
        this.sentAt = tools.loop().nanoTime();
    }

    public void start() {
        tools.pendingAcks().register(sequence, this);
        Duration maxWait = tools.config().probing().timeout();
        timeout = tools.loop().schedule(maxWait.toNanos(), () -> {
            decide();
            listener.failed(new TimeoutException("'" + Printable.of(name) + "' at " + Address.of(to)
                    + " did not answer within " + maxWait.toMillis() + " ms"));
        });
        tools.sender().send(new Ping(sequence, name, null, tools.config().name()), to, this);
    }

    @Override
    public void sent() {
        sentAt = tools.loop().nanoTime();
    }

    @Override
    public void failed(Throwable cause) {
        if (!decided) {
            decide();
            listener.failed(cause instanceof Exception exception ? exception : new IllegalStateException(cause));
        }
    }

    @Override
    public void acked(Ack ack) {
        if (!decided) {
            decide();
            listener.answered(Duration.ofNanos(tools.loop().nanoTime() - sentAt));
        }
    }

    private void decide() {
        decided = true;
        tools.pendingAcks().remove(sequence);
        Tasks.cancel(timeout);
    }
}
