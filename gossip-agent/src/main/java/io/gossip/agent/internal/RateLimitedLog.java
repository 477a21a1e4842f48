package io.gossip.agent.internal;

import io.gossip.runtime.LogLimiter;
import java.time.Duration;
import org.slf4j.Logger;

/** Logs each kind of warning at most once a minute. Thread-safe. */
public final class RateLimitedLog {

    private final LogLimiter limiter = new LogLimiter(System::nanoTime, Duration.ofMinutes(1), 100);
    private final Logger log;

    public RateLimitedLog(Logger log) {
        this.log = log;
    }

    public synchronized void warn(String kind, String message) {
        limiter.log(kind, "", more -> log.warn("{}{}", message, more == 0 ? "" : " (and " + more + " more like it)"));
    }
}
