package io.gossip;

import io.gossip.runtime.EventLoop;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs when the certificate of this node is not valid, is in the last tenth of its life, or was renewed with a key that QUIC
 * cannot use. The node keeps running: a renewed certificate may arrive at any time.
 */
final class CertificateWatch {

    private static final Logger log = LoggerFactory.getLogger(CertificateWatch.class);

    private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final EventLoop loop;
    private final Supplier<Credentials> credentials;
    private final boolean quic;
    private String logged = "";
    private volatile boolean stopped;

    CertificateWatch(EventLoop loop, Supplier<Credentials> credentials, boolean quic) {
        this.loop = loop;
        this.credentials = credentials;
        this.quic = quic;
    }

    void start() {
        loop.execute(this::check);
    }

    /** May be called from any thread. */
    void stop() {
        stopped = true;
    }

    private void check() {
        if (stopped) {
            return;
        }
        loop.schedule(INTERVAL_NANOS, this::check);
        String problem = problem(credentials.get(), loop.calendarTime());
        if (!problem.isEmpty() && !problem.equals(logged)) {
            log.warn("The certificate of this node {}", problem);
        }
        logged = problem;
    }

    private String problem(Credentials current, Instant now) {
        X509Certificate certificate = current.certificate();
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        if (now.isBefore(from)) {
            return "is not valid before " + from + ", so other nodes may reject it. Check the clocks";
        }
        if (now.isAfter(until)) {
            return "expired at " + until + ". Other nodes reject it until it is renewed";
        }
        if (now.isAfter(until.minus(Duration.between(from, until).dividedBy(10)))) {
            return "expires at " + until + ". Renew it before then";
        }
        return quic && !current.suitsQuic()
                ? "has a key that QUIC cannot use, so new connections need TCP. Renew it with "
                        + Credentials.KEYS_FOR_QUIC
                : "";
    }
}
