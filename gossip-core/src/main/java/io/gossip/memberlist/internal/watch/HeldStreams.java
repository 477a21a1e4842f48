package io.gossip.memberlist.internal.watch;

import io.gossip.internal.HoldableStream;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.wire.Bytes;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The streams that this node holds open, so that its callers notice when its process ends (protocol reference, section
 * 6.11). The other end of each is a {@link Watch}.
 *
 * <p>They have limits of their own and take no room from other streams. There is no limit for each address, because
 * many callers may share one, and a caller that is turned away only loses its early notice.
 */
public final class HeldStreams {

    static final int MAX_STREAMS = 1_024;

    /** A stream ends after such a period without a heartbeat: the caller's host may have vanished. */
    static final Duration PERIOD = Duration.ofMinutes(2);

    /** Far more than the heartbeats of a period, which may be delayed and arrive together. */
    static final int MAX_BYTES_PER_PERIOD = 64;

    /** The payload of the ack on a stream that is held. */
    public static final Bytes HELD = Bytes.of(new byte[] {1});

    private final EventLoop loop;
    private final BadInputReporter badInput;
    private int streams;

    public HeldStreams(EventLoop loop, BadInputReporter badInput) {
        this.loop = loop;
        this.badInput = badInput;
    }

    /** Returns the handler of the stream from now on, or null if there is no room or its transport cannot hold it. */
    public @Nullable ConnectionHandler hold(Connection stream) {
        if (streams >= MAX_STREAMS || !(stream instanceof HoldableStream holdable)) {
            return null;
        }
        holdable.hold();
        streams++;
        return new Held(stream);
    }

    private final class Held implements ConnectionHandler {

        private final Connection stream;
        private Timer endOfPeriod;
        private int bytesInPeriod;

        Held(Connection stream) {
            this.stream = stream;
            this.endOfPeriod = loop.schedule(PERIOD.toNanos(), this::periodEnded);
        }

        @Override
        public void opened(Connection connection) {}

        @Override
        public void received(Connection connection, ByteBuffer bytes) {
            bytesInPeriod += bytes.remaining();
            if (bytesInPeriod > MAX_BYTES_PER_PERIOD) {
                badInput.refused(stream.remoteAddress(), "held stream", "it carries more than heartbeats");
                stream.abort();
            }
        }

        @Override
        public void closed(@Nullable Throwable cause) {
            endOfPeriod.cancel();
            streams--;
        }

        private void periodEnded() {
            if (bytesInPeriod == 0) {
                stream.abort();
            } else {
                bytesInPeriod = 0;
                endOfPeriod = loop.schedule(PERIOD.toNanos(), this::periodEnded);
            }
        }
    }
}
