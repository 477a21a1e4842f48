package io.gossip.spring.boot.loadbalancer.internal;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** What one caller has seen of one instance. */
final class CalledInstance {

    private static final long RECENT_NANOS = Duration.ofSeconds(10).toNanos();

    /** An instance that is sick again within this time does not begin with the shortest interval. */
    private static final long RELAPSE_NANOS = Duration.ofMinutes(1).toNanos();

    final OpenCalls open = new OpenCalls();

    /** Null unless the instance is sick. */
    final AtomicReference<@Nullable Avoidance> avoidance = new AtomicReference<>();

    private final Results failed = new Results();
    private final Results late = new Results();
    private volatile long lastCall;
    private volatile long gap;
    private volatile int pool;
    private volatile long lastReturn;
    private volatile long lastInterval = Avoidance.SHORTEST;

    CalledInstance(long now) {
        lastCall = now;
    }

    Results results(Reason reason) {
        return reason == Reason.FAILING ? failed : late;
    }

    boolean isSick() {
        return avoidance.get() != null;
    }

    void offeredIn(int pool) {
        if (this.pool != pool) {
            this.pool = pool;
        }
    }

    boolean sharesPoolWith(CalledInstance other) {
        return pool == other.pool;
    }

    void started(int call, long now) {
        open.start(call, now);
        long idle = idleNanos(now);
        if (idle > RECENT_NANOS / 100) { // rarely written, so that processors do not compete for the fields
            gap = idle;
            lastCall = now;
        }
    }

    long idleNanos(long now) {
        return now - lastCall;
    }

    /** How old the last call of another instance may be for the two to be compared. */
    long comparableNanos() {
        return Math.max(RECENT_NANOS, 3 * gap);
    }

    long firstInterval(long now) {
        return now - lastReturn < RELAPSE_NANOS ? lastInterval : Avoidance.SHORTEST;
    }

    /** Notes that the instance was no worse than the others, so that the next verdict is no relapse. */
    void acquit() {
        lastInterval = Avoidance.SHORTEST;
    }

    void returned(Avoidance ended, long now) {
        failed.clear();
        late.clear();
        lastInterval = ended.interval();
        lastReturn = now;
    }
}
