package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what the tasks of an event loop throw, and decides whether the node on this loop is still reliable.
 *
 * <p>A task that throws does not finish its work. An {@link Error} is fatal immediately and permanently: a class or
 * memory is missing, for example because a jar was replaced under a running JVM, and the next step is never scheduled.
 * An exception is a bug in a single task. A node survives it, but not {@link #TOO_MANY} exceptions within
 * {@link #INTERVAL}, because it then fails permanently.
 *
 * <p>All failures are logged at a limited rate. Owned by the loop, except for {@link #fatal()}.
 *
 * <p>A heartbeat would not replace this: a node whose jar was replaced may still answer pings, but have lost its
 * timers. Exceptions caused by input are not recorded here, so that ten bad packets cannot take an application out of
 * service.
 */
@Internal
public final class LoopFailures {

    /** This many exceptions within the interval are fatal: 10. */
    public static final int TOO_MANY = 10;

    /** The interval in which exceptions are counted, which ends with the latest one: a minute. */
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(LoopFailures.class);

    private final EventLoop loop;
    private final LogLimiter limiter;
    private final long[] lastAt = new long[TOO_MANY];
    private int exceptions;
    private volatile @Nullable Throwable fatal;

    /**
     * Creates a record without failures.
     *
     * @param loop the loop that runs the tasks
     */
    public LoopFailures(EventLoop loop) {
        this.loop = loop;
        this.limiter = new LogLimiter(loop);
    }

    /**
     * Records a failure; must be called on the loop.
     *
     * @param task what was run
     * @param cause what it threw
     */
    public void add(Object task, Throwable cause) {
        boolean oneTooMany = fatal == null && (cause instanceof Error || failsAllTheTime());
        if (oneTooMany) {
            fatal = cause; // first, because logging may fail for the same reason
        }
        limiter.log(
                "task",
                cause.getClass(),
                more -> log.error("A task on the event loop failed: {} ({} more like this)", task, more, cause));
        if (oneTooMany) {
            log.error("This node no longer works, and must be replaced", cause);
        }
    }

    private boolean failsAllTheTime() {
        long now = loop.nanoTime();
        lastAt[exceptions % TOO_MANY] = now;
        exceptions++;
        return exceptions >= TOO_MANY && now - lastAt[exceptions % TOO_MANY] < INTERVAL.toNanos();
    }

    /**
     * The reason why the node is not reliable; may be called from any thread.
     *
     * @return the fatal failure; empty if there was none
     */
    public Optional<Throwable> fatal() {
        return Optional.ofNullable(fatal);
    }
}
