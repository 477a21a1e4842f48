package io.gossip.simulator.mutant;

import io.gossip.simulator.chaos.ChaosRun;
import io.gossip.simulator.chaos.Outcome;
import io.gossip.simulator.check.Violation;
import java.util.stream.Collectors;

/** Loaded together with a mutant; exchanges strings with the test. */
public final class MutantRun {

    private MutantRun() {}

    /** The rules that the first faulty event violates, on one line, and the details; empty without a violation. */
    public static String violations(String run) {
        Outcome outcome = ChaosRun.parse(run).run();
        return outcome.isGood()
                ? ""
                : outcome.violations().stream().map(Violation::property).collect(Collectors.joining(" ")) + "\n"
                        + outcome;
    }

    /** The result of a run with a mutant. */
    public static String trace(String run) {
        return Long.toHexString(ChaosRun.parse(run).run().traceHash());
    }

    /** Whether the changed code was executed. */
    public static boolean executed() {
        return Executed.happened;
    }
}
