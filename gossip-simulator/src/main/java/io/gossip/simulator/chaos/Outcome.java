package io.gossip.simulator.chaos;

import io.gossip.simulator.check.Coverage;
import io.gossip.simulator.check.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The result of a {@link ChaosRun}.
 *
 * @param run the run
 * @param violations the violated rules; empty if the run is good
 * @param coverage how often everything happened
 * @param traceHash a hash of all events
 * @param events number of events that processes handled
 * @param virtualTime length of the run
 * @param realTime how long it took to simulate it
 * @param recoveries in a run with catalogs, how long it took after faults until all of them were right
 */
public record Outcome(
        ChaosRun run,
        List<Violation> violations,
        Coverage coverage,
        long traceHash,
        long events,
        Duration virtualTime,
        Duration realTime,
        List<Duration> recoveries) {

    /**
     * The result of a run without catalogs.
     *
     * @param run the run
     * @param violations the violated rules; empty if the run is good
     * @param coverage how often everything happened
     * @param traceHash a hash of all events
     * @param events number of events that processes handled
     * @param virtualTime length of the run
     * @param realTime how long it took to simulate it
     */
    public Outcome(
            ChaosRun run,
            List<Violation> violations,
            Coverage coverage,
            long traceHash,
            long events,
            Duration virtualTime,
            Duration realTime) {
        this(run, violations, coverage, traceHash, events, virtualTime, realTime, List.of());
    }

    /** {@return whether no rule was violated} */
    public boolean isGood() {
        return violations.isEmpty();
    }

    /** {@return the shell command that repeats the run} */
    public String replayCommand() {
        return "java -jar gossip-simulator.jar replay \"" + run + "\"";
    }

    @Override
    public String toString() {
        String what = String.format(
                Locale.ROOT,
                "seed %d, %d nodes: %s (%d events, %.0f s of virtual time in %.2f s, trace %016x)",
                run.seed(),
                run.nodes(),
                isGood() ? "good" : "VIOLATED",
                events,
                virtualTime.toMillis() / 1e3,
                realTime.toMillis() / 1e3,
                traceHash);
        return isGood()
                ? what
                : what + "\n"
                        + violations.stream().map(Violation::toString).collect(Collectors.joining("\n")) + "\n"
                        + replayCommand();
    }
}
