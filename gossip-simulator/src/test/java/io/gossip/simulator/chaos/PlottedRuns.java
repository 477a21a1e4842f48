package io.gossip.simulator.chaos;

import io.gossip.simulator.Chance;
import io.gossip.simulator.faults.FaultScript;
import java.time.Duration;

/** Runs with catalogs that consist of one {@link Plot}. */
final class PlottedRuns {

    private static final int MAX_NODES = 100;

    private PlottedRuns() {}

    /** Whether a story takes seconds to simulate, and is much the same whatever the size of the cluster at its beginning. */
    static boolean isLarge(Plot plot) {
        return plot == Plot.SCALE_LEAVING || plot == Plot.SCALE_VANISHING;
    }

    /** The cluster has settled when the story begins. Times count from its start, so that they are the same for every engine. */
    static ChaosRun drawn(Plot plot, int nodes, long seed) {
        RandomParameters draw = new RandomParameters(new Chance(seed).stream(plot + " with " + nodes), nodes);
        Duration begin = draw.time(70_000, 100_000);
        FaultScript script = new FaultScript(plot.faults(draw, MAX_NODES, begin));
        return new ChaosRun(seed, nodes, script, ChaosSettings.ofPods(script, true));
    }
}
