package io.gossip.spring.boot.loadbalancer.internal;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the results of one caller's calls which instances of a service are sick. Knows nothing of Spring, has no
 * clock or thread of its own, and takes no lock for an instance that it knows.
 *
 * <ul>
 *   <li>An instance is sick if far more of its calls fail, or are late, than those of the others. A call counts as late
 *       while it is still open, so a hanging instance is found before the first timeout.
 *   <li>One failed call is enough if the instance reports errors itself. Its report alone is not, because a single
 *       caller can provoke that.
 *   <li>A sick instance gets only {@linkplain Avoidance trial calls}.
 *   <li>At most half of the instances are avoided. If the rest then fail or slow down, they may be overloaded, so
 *       all instances get their share again for a {@link Pause}.
 * </ul>
 */
final class SickInstances {

    /** The {@linkplain Results evidence} of five bad calls in a row, if the others have none. */
    private static final double PROOF = 14;

    /** This many bad calls in a row are no accident, even without a comparison. */
    private static final int LONG_RUN = 12;

    /** An instance with fewer results is not used for a comparison. */
    private static final int FEWEST_RESULTS = 4;

    /** A second bad call among this many may mean that one kind of call always gets this instance's turn. */
    private static final int PATTERN_LENGTH = 16;

    private static final long FORGET_NANOS = Duration.ofMinutes(10).toNanos();

    private final DoubleSupplier random;
    private final Map<Address, CalledInstance> called = new ConcurrentHashMap<>();
    private final UsualLatency latency = new UsualLatency();
    private final AtomicInteger sick = new AtomicInteger();
    private final AtomicLong version = new AtomicLong();
    private final BadRun failedRun = new BadRun();
    private final BadRun strainedRun = new BadRun();
    private final AtomicReference<Pause> pause;
    private final AtomicLong lastCleanUp;
    private volatile boolean paused;
    private volatile boolean judging;
    private volatile int order;
    private volatile int listed;
    private volatile int unhealthy;

    /** @param random returns numbers from 0 to 1 */
    SickInstances(DoubleSupplier random, long now) {
        this.random = random;
        this.pause = new AtomicReference<>(Pause.none(now));
        this.lastCleanUp = new AtomicLong(now);
    }

    /** Until this is called, the results only confirm reports of errors, and show whether a pause is needed. */
    void startJudging() {
        judging = true;
    }

    /** Changes whenever the order of {@link Turns} should change, so that all instances get the same kinds of calls. */
    int order() {
        return order;
    }

    /** Sets how many instances the service has, and how many of them are avoided because their health check fails. */
    void listed(int all, int unhealthy) {
        this.listed = all;
        this.unhealthy = unhealthy;
    }

    void forget(Address address, long now) {
        CalledInstance instance = called.remove(address);
        if (instance != null) {
            release(instance, now);
        }
    }

    /** Grows whenever {@link #reason} or {@link #isPaused} changes. */
    long version() {
        return version.get();
    }

    boolean isPaused() {
        return paused;
    }

    @Nullable
    Reason reason(Address address) {
        CalledInstance instance = called.get(address);
        Avoidance avoidance = instance == null ? null : instance.avoidance.get();
        return avoidance == null ? null : avoidance.reason();
    }

    Map<Address, Reason> all() {
        Map<Address, Reason> all = new HashMap<>();
        for (Address address : called.keySet()) {
            Reason reason = reason(address);
            if (reason != null) {
                all.put(address, reason);
            }
        }
        return all;
    }

    /**
     * Whether an instance whose turn it is gets the call: it is not sick, or the call is its trial.
     *
     * @param pool the same number for instances that are offered for the same calls
     * @param reportsErrors whether the instance says that its calls fail, and most others do not
     */
    boolean admits(Address address, int pool, boolean idempotent, boolean reportsErrors, long now) {
        CalledInstance instance = called.get(address);
        if (instance == null) {
            return true;
        }
        instance.offeredIn(pool);
        countLateCalls(instance, now);
        if (reportsErrors && !instance.isSick()) {
            judge(instance, Reason.FAILING, true, now);
        }
        Avoidance avoidance = instance.avoidance.get();
        return avoidance == null
                || (avoidance.isDue(idempotent, reportsErrors, now, random.getAsDouble())
                        && instance.avoidance.compareAndSet(
                                avoidance, avoidance.withTrial(reportsErrors, now, random.getAsDouble())));
    }

    /** @param call tells the call from the other open ones */
    void started(Address address, int call, long now) {
        CalledInstance instance = called.get(address);
        if (instance == null) {
            forgetIdleInstances(now);
            instance = called.computeIfAbsent(address, unknown -> new CalledInstance(now));
        }
        instance.started(call, now);
    }

    void ended(Address address, int call, Outcome outcome, long now) {
        CalledInstance instance = called.get(address);
        if (instance == null) {
            return;
        }
        long duration = instance.open.end(call, now);
        if (outcome == Outcome.UNRELATED) {
            return;
        }
        if (!instance.isSick()) {
            watchTheRest(instance, Reason.FAILING, outcome == Outcome.FAILED, duration, now);
        }
        record(instance, Reason.FAILING, outcome == Outcome.FAILED, now);
        // A quick error says nothing about speed.
        if (duration != OpenCalls.UNKNOWN && (outcome == Outcome.ANSWERED || duration > latency.lateAfterNanos())) {
            timed(instance, duration, now);
        }
    }

    /** Ends a pause when it is over, and forgets instances that are no longer called. Cheap enough for every call. */
    void tick(LongSupplier nanoTime) {
        if (!paused && sick.get() == 0) {
            return;
        }
        long now = nanoTime.getAsLong();
        if (paused && now - lastPause().end() >= 0) {
            paused = false;
            version.incrementAndGet();
        }
        forgetIdleInstances(now);
    }

    private void forgetIdleInstances(long now) {
        long last = lastCleanUp.get();
        if (now - last > FORGET_NANOS / 10 && lastCleanUp.compareAndSet(last, now)) {
            called.forEach((address, instance) -> {
                if (instance.idleNanos(now) > FORGET_NANOS) {
                    forget(address, now);
                }
            });
        }
    }

    private void countLateCalls(CalledInstance instance, long now) {
        long age;
        while ((age = instance.open.endOlderThan(latency.lateAfterNanos(), now)) != OpenCalls.UNKNOWN) {
            timed(instance, age, now);
        }
    }

    private void timed(CalledInstance instance, long duration, long now) {
        boolean late = duration > latency.lateAfterNanos();
        if (!instance.isSick()) {
            watchTheRest(instance, Reason.SLOW, latency.isStrained(duration), duration, now);
            latency.add(duration, avoidsAny());
        }
        record(instance, Reason.SLOW, late, now);
    }

    private boolean avoidsAny() {
        return !paused && sick.get() + unhealthy > 0;
    }

    /** Looks for signs that the instances that are not avoided are overloaded. */
    private void watchTheRest(CalledInstance instance, Reason reason, boolean bad, long duration, long now) {
        BadRun run = reason == Reason.FAILING ? failedRun : strainedRun;
        if (!bad || !avoidsAny()) {
            run.end();
        } else if (run.add(duration, now)) {
            run.end();
            pauseUnlessOthersAreLeft(instance, reason, now);
        }
    }

    private void record(CalledInstance instance, Reason reason, boolean bad, long now) {
        instance.results(reason).add(bad);
        Avoidance avoidance = instance.avoidance.get();
        if (avoidance != null) {
            recordOfSick(instance, avoidance, reason, bad, now);
        } else if (bad) {
            if (judging && instance.results(reason).badAmongLast(PATTERN_LENGTH) > 1) {
                order = (int) (random.getAsDouble() * Integer.MAX_VALUE);
            }
            judge(instance, reason, false, now);
        }
    }

    private void recordOfSick(CalledInstance instance, Avoidance avoidance, Reason reason, boolean bad, long now) {
        if (reason == avoidance.reason()) {
            Others others = compare(instance, reason, now);
            Avoidance next =
                    avoidance.withResult(bad ? Results.bad(others.rate()) : Results.GOOD, others.haveBadCalls(), now);
            if (instance.avoidance.compareAndSet(avoidance, next) && next.isOver()) {
                release(instance, now);
            }
        } else if (reason == Reason.FAILING // the calls of a slow instance have begun to time out
                && isProven(instance, reason, false, now)
                && instance.avoidance.compareAndSet(avoidance, avoidance.with(reason))) {
            version.incrementAndGet();
        }
    }

    private void judge(CalledInstance instance, Reason reason, boolean reported, long now) {
        if (!(judging || reported) || paused || !isProven(instance, reason, reported, now)) {
            return;
        }
        boolean onReport = reported && instance.results(reason).run() < FEWEST_RESULTS;
        Avoidance avoidance = Avoidance.of(reason, instance.firstInterval(now), onReport, now, random.getAsDouble());
        if (sick.incrementAndGet() + unhealthy <= instances() / 2
                && instance.avoidance.compareAndSet(null, avoidance)) {
            failedRun.end();
            strainedRun.end();
            version.incrementAndGet();
            if (!called.containsValue(instance)) { // another thread has just forgotten it
                release(instance, now);
            }
        } else {
            sick.decrementAndGet();
        }
    }

    private boolean isProven(CalledInstance instance, Reason reason, boolean reported, long now) {
        Results results = instance.results(reason);
        if (results.run() == 0 || (!reported && results.evidence(0, results.size()) < PROOF)) {
            return false;
        }
        // Instances that a hint or a filter selects may get slower calls than the others.
        Others others = compare(instance, reason, now);
        Others inPool = compare(instance, instance::sharesPoolWith, reason, now);
        Others peers = inPool.count() > 0 ? inPool : others;
        if ((reported && peers.count() > 0 && !peers.haveBadCalls()) || peers.evidenceAgainst(results) >= PROOF) {
            return true;
        }
        // A whole zone may be sick. Calls that were never on time are more likely cancelled, which no client reports.
        return results.run() >= LONG_RUN
                && (reason == Reason.FAILING || results.size() - results.badAmongLast(results.size()) >= LONG_RUN)
                && others.areAllBad()
                && areMostUntried(others);
    }

    private Others compare(CalledInstance instance, Reason reason, long now) {
        return compare(instance, any -> true, reason, now);
    }

    private Others compare(CalledInstance instance, Predicate<CalledInstance> with, Reason reason, long now) {
        double[] rates = new double[called.size()];
        int compared = 0;
        int calls = Long.SIZE;
        for (CalledInstance other : called.values()) {
            Results results = other.results(reason);
            // Late calls of the others are counted at their next turn, which may not have come yet.
            int uncounted = reason == Reason.SLOW ? other.open.countOlderThan(latency.lateAfterNanos(), now) : 0;
            if (other != instance
                    && with.test(other)
                    && !other.isSick()
                    && results.size() + uncounted >= FEWEST_RESULTS
                    && other.idleNanos(now) <= instance.comparableNanos()
                    && compared < rates.length) {
                rates[compared++] = results.rate(uncounted);
                calls = Math.min(calls, results.size() + uncounted);
            }
        }
        return new Others(Arrays.copyOf(rates, compared), calls);
    }

    /** Whether at least half of the instances get no calls although nothing speaks against them, as in other zones. */
    private boolean areMostUntried(Others others) {
        return 1 + others.count() + sick.get() + unhealthy <= instances() / 2;
    }

    private int instances() {
        return Math.max(listed, called.size());
    }

    private Pause lastPause() {
        return Objects.requireNonNull(pause.get());
    }

    private void pauseUnlessOthersAreLeft(CalledInstance instance, Reason reason, long now) {
        Pause last = lastPause();
        if (now - last.end() >= 0
                && !areMostUntried(compare(instance, reason, now))
                && pause.compareAndSet(last, last.next(now, random.getAsDouble()))) {
            paused = true;
            version.incrementAndGet();
            called.values().forEach(other -> {
                release(other, now);
                other.acquit();
            });
        }
    }

    private void release(CalledInstance instance, long now) {
        Avoidance ended = instance.avoidance.getAndSet(null);
        if (ended != null) {
            instance.returned(ended, now);
            sick.decrementAndGet();
            version.incrementAndGet();
        }
    }
}
