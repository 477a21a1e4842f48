package io.gossip.simulator.scenario;

import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.Settings;
import io.gossip.simulator.faults.FaultScript;
import java.time.Duration;

/**
 * A simulated run: a cluster and its settings, the network, the faults, the length and the seed.
 *
 * <pre>{@code
 * Result result = Scenario.of(100)
 *         .on(NetworkConditions.PERFECT.withLoss(0.03))
 *         .with(script)
 *         .lasting(Duration.ofMinutes(2))
 *         .run();
 * assertThat(result.statistics().wrong().deaths()).isZero();
 * }</pre>
 *
 * @param nodes the number of nodes, 1 to 60,000
 * @param settings the settings of the nodes
 * @param network the quality of the network
 * @param script the faults; its times start when the cluster has formed
 * @param length the length of the run after the cluster has formed
 * @param seed makes the run repeatable
 * @param byReference whether the nodes pass messages by reference, see {@link io.gossip.simulator.Simulation#fast}
 */
public record Scenario(
        int nodes,
        NodeSettings settings,
        NetworkConditions network,
        FaultScript script,
        Duration length,
        long seed,
        boolean byReference) {

    /** The number of available addresses. */
    public static final int MAX_NODES = 60_000;

    /**
     * Checks the values.
     *
     * @param nodes 1 to 60,000
     * @param settings the settings of the nodes
     * @param network the quality of the network
     * @param script the faults
     * @param length longer than zero
     * @param seed any number
     * @param byReference whether the nodes pass messages by reference
     * @throws ConfigurationException naming the value and what is allowed
     */
    public Scenario {
        Settings.between("nodes", nodes, 1, MAX_NODES);
        if (length.isNegative() || length.isZero()) {
            throw new ConfigurationException("length", length, "longer than zero");
        }
    }

    /**
     * {@return a minute without faults, with the settings for one data centre and a perfect network}
     *
     * @param nodes the number of nodes
     */
    public static Scenario of(int nodes) {
        return new Scenario(
                nodes, NodeSettings.LAN, NetworkConditions.PERFECT, FaultScript.EMPTY, Duration.ofMinutes(1), 1, false);
    }

    /**
     * {@return this scenario with other settings of the nodes}
     *
     * @param newSettings the new settings
     */
    public Scenario with(NodeSettings newSettings) {
        return new Scenario(nodes, newSettings, network, script, length, seed, byReference);
    }

    /**
     * {@return this scenario with other faults}
     *
     * @param newScript the new faults
     */
    public Scenario with(FaultScript newScript) {
        return new Scenario(nodes, settings, network, newScript, length, seed, byReference);
    }

    /**
     * {@return this scenario on another network}
     *
     * @param newNetwork the new quality of the network
     */
    public Scenario on(NetworkConditions newNetwork) {
        return new Scenario(nodes, settings, newNetwork, script, length, seed, byReference);
    }

    /**
     * {@return this scenario with another length}
     *
     * @param newLength the length of the run after the cluster has formed
     */
    public Scenario lasting(Duration newLength) {
        return new Scenario(nodes, settings, network, script, newLength, seed, byReference);
    }

    /**
     * {@return this scenario with another seed}
     *
     * @param newSeed the new seed
     */
    public Scenario seeded(long newSeed) {
        return new Scenario(nodes, settings, network, script, length, newSeed, byReference);
    }

    /**
     * {@return this scenario with messages passed by reference: the same events, several times as fast} Packets are as long as without
     * compression, and corrupt packets have other effects than in reality.
     */
    public Scenario fast() {
        return new Scenario(nodes, settings, network, script, length, seed, true);
    }

    /**
     * Runs the scenario on the calling thread, which may take minutes if there are thousands of nodes.
     *
     * @return the result
     * @throws ConfigurationException if a fault affects more hosts than there are or an unknown host, or begins after the end of the run;
     *     naming the fault, the value and what is allowed
     */
    public Result run() {
        return run(Progress.NONE);
    }

    /**
     * Runs the scenario and reports its progress.
     *
     * @param progress notified on the calling thread
     * @return the result
     * @throws ConfigurationException as {@link #run()} does
     */
    public Result run(Progress progress) {
        return new ScenarioRun(this).run(progress);
    }
}
