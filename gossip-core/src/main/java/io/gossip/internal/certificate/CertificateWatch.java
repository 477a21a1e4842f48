package io.gossip.internal.certificate;

import io.gossip.runtime.EventLoop;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each {@linkplain CurrentCredentials#warnings warning} about the certificate of this node once. The node keeps running: a renewed
 * certificate may arrive at any time.
 */
public final class CertificateWatch {

    private static final Logger log = LoggerFactory.getLogger(CertificateWatch.class);

    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final EventLoop loop;
    private final CurrentCredentials credentials;
    private List<String> logged = List.of();
    private volatile boolean stopped;

    public CertificateWatch(EventLoop loop, CurrentCredentials credentials) {
        this.loop = loop;
        this.credentials = credentials;
    }

    public void start() {
        loop.execute(this::check);
    }

    /** May be called from any thread. */
    public void stop() {
        stopped = true;
    }

    private void check() {
        if (stopped) {
            return;
        }
        loop.schedule(INTERVAL_NANOS, this::check);
        List<String> warnings = credentials.warnings();
        warnings.stream().filter(one -> !logged.contains(one)).forEach(one -> log.warn("{}", one));
        logged = warnings;
    }
}
