package io.gossip.spring.boot.registry;

import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.internal.ServedCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps {@linkplain SelfReport what an application tells its callers about itself} up to date. Each {@link #update}
 * derives the whole report from the present state, so it makes up for an earlier one that has failed.
 */
final class SelfReportUpdater {

    private static final Logger log = LoggerFactory.getLogger(SelfReportUpdater.class);

    /** The percentages of a warm-up, each for the same time. Few, because every step is gossiped. */
    private static final List<String> WARMTH = List.of("10", "25", "50", "75");

    /** How often a failing application looks whether it has recovered; also the shortest life of that report. */
    private static final Duration RECOVERY_INTERVAL = Duration.ofSeconds(1);

    private final String service;
    private final LongSupplier nanoTime;
    private final Consumer<Map<String, String>> announce;
    private final Runnable wakeUp;
    private final Map<String, String> report = new HashMap<>();
    private final List<ServedCalls> calls = new ArrayList<>();
    private @Nullable Map<String, String> announced;
    private @Nullable HealthWatch health;
    private Duration warmUp = Duration.ZERO;
    private volatile @Nullable Long offeredAt;
    private long recoveryDueAt;

    /**
     * Creates a reporter that reports nothing yet.
     *
     * @param service the name of the service, for the log
     * @param announce gets the whole report after each change
     * @param wakeUp asks for an {@link #update}; runs on any thread, and must not block
     */
    SelfReportUpdater(String service, LongSupplier nanoTime, Consumer<Map<String, String>> announce, Runnable wakeUp) {
        this.service = service;
        this.nanoTime = nanoTime;
        this.announce = announce;
        this.wakeUp = wakeUp;
        announceChanges();
    }

    synchronized void takeOnlyHintedCalls() {
        set(SelfReport.HINTED_ONLY, "true");
    }

    /** Reports the first step now, so that the service is never offered without it, and the others once it is offered. */
    synchronized void warmUp(Duration time, CompletableFuture<?> offered) {
        warmUp = time;
        set(SelfReport.WARMTH, WARMTH.get(0));
        CompletableFuture<?> unused = offered.thenRun(() -> {
            offeredAt = nanoTime.getAsLong();
            wakeUp.run();
        });
    }

    /** @param check begins a health check, whose result is the problem, if there is one */
    synchronized void watchHealth(Supplier<CompletableFuture<Optional<String>>> check) {
        health = new HealthWatch(
                () -> check.get().whenComplete((problem, failure) -> wakeUp.run()), nanoTime.getAsLong());
        wakeUp.run();
    }

    synchronized void watchCalls(ServedCalls served) {
        calls.add(served);
        served.onAlarm(wakeUp);
        wakeUp.run(); // calls may have failed before the registration
    }

    /** Returns whether time alone can change the report, so that this must be called again soon. */
    synchronized boolean update() {
        long now = nanoTime.getAsLong();
        announceChanges();
        Long offered = offeredAt;
        if (offered != null) {
            long step = (now - offered) / Math.max(1, TimeUnit.NANOSECONDS.convert(warmUp) / WARMTH.size());
            set(SelfReport.WARMTH, step < WARMTH.size() ? WARMTH.get((int) step) : null);
        }
        if (!report.containsKey(SelfReport.FAILING) || now - recoveryDueAt >= 0) {
            recoveryDueAt = now + RECOVERY_INTERVAL.toNanos();
            reportFailing(calls.stream().anyMatch(ServedCalls::isFailing));
        }
        if (health != null) {
            reportHealth(health.poll(now));
        }
        return health != null
                || report.containsKey(SelfReport.FAILING)
                || (offered != null && report.containsKey(SelfReport.WARMTH));
    }

    private void reportHealth(Optional<String> problem) {
        if (set(SelfReport.UNHEALTHY, problem.isPresent() ? "true" : null)) {
            problem.ifPresentOrElse(
                    why -> log.warn("Telling callers that this instance of {} is unhealthy: {}", service, why),
                    () -> log.info("Telling callers that this instance of {} is healthy again", service));
        }
    }

    private void reportFailing(boolean failing) {
        boolean changed = set(SelfReport.FAILING, failing ? "true" : null);
        if (changed && failing) {
            log.warn("Telling callers that this instance of {} answers its calls with errors", service);
        } else if (changed) {
            log.info("Telling callers that this instance of {} no longer answers its calls with errors", service);
        }
    }

    /** Returns whether the report has changed. */
    private boolean set(String key, @Nullable String value) {
        report.compute(key, (name, before) -> value);
        return announceChanges();
    }

    private boolean announceChanges() {
        if (report.equals(announced)) {
            return false;
        }
        Map<String, String> copy = Map.copyOf(report);
        announce.accept(copy);
        announced = copy;
        return true;
    }
}
