package io.gossip.simulator.chaos;

import io.gossip.simulator.Chance;
import io.gossip.simulator.faults.FaultScript;
import java.time.Duration;

/** Runs with catalogs that consist of one {@linkplain StoryKind story}. */
final class StoryRuns {

    private static final int MAX_NODES = 100;

    private StoryRuns() {}

    /** Whether a story takes seconds to simulate, and is much the same whatever the size of the cluster at its beginning. */
    static boolean isLarge(StoryKind kind) {
        return kind == StoryKind.SCALE_LEAVING || kind == StoryKind.SCALE_VANISHING;
    }

    /** The cluster has settled when the story begins. Times count from its start, so that they are the same for every engine. */
    static ChaosRun drawn(StoryKind kind, int nodes, long seed) {
        RandomParameters draw = new RandomParameters(new Chance(seed).stream(kind + " with " + nodes), nodes);
        Duration begin = draw.time(70_000, 100_000);
        FaultScript script = new FaultScript(kind.faults(draw, MAX_NODES, begin));
        return new ChaosRun(seed, nodes, script, ChaosSettings.ofPods(script, true));
    }
}
