package io.gossip.agent.internal;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.slf4j.LoggerFactory;

/**
 * Tomcat's HTTPS, with at most half of the processors working on TLS handshakes. Tomcat creates it from the name of the class.
 *
 * <p>A handshake costs as much as dozens of requests, and all callers of an agent connect at once when another agent stops.
 * Tomcat would run 200 handshakes in parallel, which starves the imports, the node and the JIT compiler. A starved node then
 * makes the export partial, and Tomcat closes a connection after that status, which causes yet more handshakes.
 *
 * <p>A step of a handshake does not wait for the network, so a slow client holds up no other.
 */
public final class QueuedHandshakes extends Http11NioProtocol {

    /** More would wait until their clients give up, and would take the threads that established connections need. */
    static final int MAX_WAITING = 64;

    final Semaphore turns;

    public QueuedHandshakes() {
        this(new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true));
    }

    private QueuedHandshakes(Semaphore turns) {
        super(new Endpoint(turns));
        this.turns = turns;
    }

    private static final class Endpoint extends NioEndpoint {

        private final RateLimitedLog warnings = new RateLimitedLog(LoggerFactory.getLogger(QueuedHandshakes.class));
        private final Semaphore turns;

        Endpoint(Semaphore turns) {
            this.turns = turns;
        }

        @Override
        protected NioChannel createChannel(SocketBufferHandler buffers) {
            return new SecureNioChannel(buffers, this) {
                @Override
                public int handshake(boolean read, boolean write) throws IOException {
                    awaitTurn(!sniComplete);
                    try {
                        return super.handshake(read, write);
                    } finally {
                        turns.release();
                    }
                }
            };
        }

        /** @param first whether nothing has been spent on this connection yet */
        private void awaitTurn(boolean first) throws IOException {
            if (first && turns.getQueueLength() >= MAX_WAITING) {
                warnings.warn("busy", "Too many callers connect to the export at once, so some of them must try again");
                throw new IOException("too many handshakes are waiting");
            }
            turns.acquireUninterruptibly();
        }
    }
}
