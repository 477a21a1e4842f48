package io.gossip.simulator.check;

import io.gossip.memberlist.Node;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Applications that had problems know what their nodes know: no event was lost, repeated, reordered or changed. */
public final class ApplicationsKnow implements Deadline {

    /** Tasks that wait for an application need only the moment that they take to run. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Duration busy;

    /**
     * Creates a deadline for all applications.
     *
     * @param busy how long the running calls of slow applications still take
     */
    public ApplicationsKnow(Duration busy) {
        this.busy = busy;
    }

    @Override
    public Liveness property() {
        return Liveness.L3;
    }

    @Override
    public Duration limit(Budget budget) {
        return busy.plus(TIMEOUT);
    }

    @Override
    public List<String> missing(Simulation simulation) {
        List<String> missing = new ArrayList<>();
        for (Life life : simulation.running()) {
            life.application().ifPresent(application -> {
                String name = "the application of " + life;
                application.misled().ifPresent(event -> missing.add(name + " received the wrong event " + event));
                Map<String, Node> known = new TreeMap<>();
                life.node().members().forEach(node -> known.put(node.name(), node));
                if (!known.equals(application.members())) {
                    missing.add(name + " knows " + show(application.members()) + ", and its node " + show(known));
                }
            });
        }
        return missing;
    }

    private static List<String> show(Map<String, Node> nodes) {
        return new TreeMap<>(nodes).values().stream().map(Belief::show).toList();
    }
}
