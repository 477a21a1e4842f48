package io.gossip.spring.boot.registry;

import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.internal.ServedCalls;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps {@linkplain SelfReport what an application tells its callers about itself} up to date. */
final class Reporter {

    private static final Logger log = LoggerFactory.getLogger(Reporter.class);

    /** The percentages of a warm-up, each for the same time. Few, because every step is gossiped. */
    private static final List<String> WARMTH = List.of("10", "25", "50", "75");

    /** How often a failing application looks whether it has recovered; also the shortest life of that report. */
    private static final Duration RECOVERY_INTERVAL = Duration.ofSeconds(1);

    private final String service;
    private final Scheduler timer;
    private final Consumer<Map<String, String>> announce;
    private final Map<String, String> report = new HashMap<>();
    private boolean failing;

    /**
     * Creates a reporter that reports nothing yet.
     *
     * @param service the name of the service, for the log
     * @param announce gets the whole report after each change
     */
    Reporter(String service, Scheduler timer, Consumer<Map<String, String>> announce) {
        this.service = service;
        this.timer = timer;
        this.announce = announce;
        announce.accept(Map.of());
    }

    void takeOnlyHintedCalls() {
        set(SelfReport.HINTED_ONLY, "true");
    }

    /** Reports the first step now, so that the service is never offered without it, and the others once it is offered. */
    void warmUp(Duration time, CompletableFuture<?> offered) {
        set(SelfReport.WARMTH, WARMTH.get(0));
        CompletableFuture<?> unused = offered.thenRun(() -> {
            for (int step = 1; step <= WARMTH.size(); step++) {
                String warmth = step < WARMTH.size() ? WARMTH.get(step) : null;
                timer.after(time.dividedBy(WARMTH.size()).multipliedBy(step), () -> set(SelfReport.WARMTH, warmth));
            }
        });
    }

    /** @param check begins a health check, whose result is the problem, if there is one */
    void watchHealth(Supplier<CompletableFuture<Optional<String>>> check) {
        new HealthWatch(timer, check, this::healthChanged).start();
    }

    private void healthChanged(Optional<String> problem) {
        set(SelfReport.UNHEALTHY, problem.isPresent() ? "true" : null);
        problem.ifPresentOrElse(
                why -> log.warn("Telling callers that this instance of {} is unhealthy: {}", service, why),
                () -> log.info("Telling callers that this instance of {} is healthy again", service));
    }

    void watchCalls(ServedCalls calls) {
        Runnable alarm = () -> timer.after(Duration.ZERO, () -> look(calls));
        calls.onAlarm(alarm);
        // Calls may have failed before the registration.
        alarm.run();
    }

    private void look(ServedCalls calls) {
        if (!failing && calls.isFailing()) {
            failing = true;
            set(SelfReport.FAILING, "true");
            log.warn("Telling callers that this instance of {} answers its calls with errors", service);
            awaitRecovery(calls);
        }
    }

    private void awaitRecovery(ServedCalls calls) {
        timer.after(RECOVERY_INTERVAL, () -> {
            failing = calls.isFailing();
            if (failing) {
                awaitRecovery(calls);
            } else {
                set(SelfReport.FAILING, null);
                log.info("Telling callers that this instance of {} no longer answers its calls with errors", service);
            }
        });
    }

    private synchronized void set(String key, @Nullable String value) {
        report.compute(key, (name, before) -> value);
        announce.accept(Map.copyOf(report));
    }
}
