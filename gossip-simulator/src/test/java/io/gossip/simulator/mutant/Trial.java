package io.gossip.simulator.mutant;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.serf.SerfConfig;
import io.gossip.simulator.Chance;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.faults.FaultScript;
import io.gossip.virtual.VirtualNetwork.Packet;
import java.time.Duration;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * A scenario in which a {@link Way} should make a difference.
 *
 * @param layer what runs on each host
 * @param nodes the size of the cluster
 * @param faults a fault script, which begins when the cluster is quiet
 * @param from the second of the script at which the measurement begins
 * @param seconds how long the measurement lasts; a time that is measured cannot be longer
 * @param figure what is measured
 */
public record Trial(Layer layer, int nodes, String faults, int from, int seconds, Figure figure) {

    /** What runs on each host. */
    public enum Layer {
        MEMBERLIST,
        SERF,
        PODS
    }

    /** About as long as the tags of an application. */
    private static final Map<String, String> TAGS = Map.of("service", "x".repeat(72));

    /**
     * Runs a trial with the classes of this class's loader, which shares no other types than the JDK's with the caller.
     *
     * @return the figure, and the packets and bytes that were sent in a second for each host
     */
    public static double[] run(
            String layer, int nodes, String faults, int from, int seconds, String figure, long seed) {
        return new Trial(Layer.valueOf(layer), nodes, faults, from, seconds, Figure.valueOf(figure)).run(seed);
    }

    /** Runs this trial with the classes of a loader. */
    double[] run(ClassLoader loader, long seed) throws ReflectiveOperationException {
        return (double[]) loader.loadClass(Trial.class.getName())
                .getMethod("run", String.class, int.class, String.class, int.class, int.class, String.class, long.class)
                .invoke(null, layer.name(), nodes, faults, from, seconds, figure.name(), seed);
    }

    private double[] run(long seed) {
        Simulation simulation = cluster(new Chance(seed));
        FaultScript.parse(faults).schedule(simulation);
        if (from > 0) {
            simulation.advance(Duration.ofSeconds(from));
        }
        Traffic traffic = new Traffic();
        simulation.listen(traffic);
        Duration end = simulation.elapsed().plusSeconds(seconds);
        double value = figure.measure(simulation, Duration.ofSeconds(seconds));
        simulation.advance(end.minus(simulation.elapsed()));
        int hostSeconds = simulation.hosts().size() * seconds;
        return new double[] {value, traffic.packets / hostSeconds, traffic.bytes / hostSeconds};
    }

    private Simulation cluster(Chance chance) {
        Simulation simulation = Simulation.fast(chance, MemberlistConfig::lan);
        if (layer == Layer.SERF) {
            simulation.withSerf(config -> SerfConfig.builder(config).tags(TAGS).build());
        }
        if (layer == Layer.PODS) {
            simulation.withPods();
            for (int i = 0; i < nodes; i++) {
                simulation.addHost().start();
            }
        } else {
            simulation.formed(nodes);
        }
        RandomGenerator phase = chance.stream("phase");
        simulation.advance(Duration.ofMillis(12_000 + phase.nextInt(1_000)));
        return simulation;
    }

    private static final class Traffic implements SimulationListener {
        private double packets;
        private double bytes;

        @Override
        public void packetSent(Packet packet) {
            packets++;
            bytes += packet.bytes().length;
        }

        @Override
        public void streamSent(Packet piece) {
            bytes += piece.bytes().length;
        }
    }
}
