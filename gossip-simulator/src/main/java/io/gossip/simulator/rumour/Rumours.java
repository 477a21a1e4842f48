package io.gossip.simulator.rumour;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistConfigBuilder;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.Refinement;
import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.Settings;
import io.gossip.runtime.Subscription;
import io.gossip.simulator.Chance;
import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.faults.Loss;
import io.gossip.simulator.scenario.Scenario;
import io.gossip.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Spreads one rumour after another in a quiet cluster: a node changes its metadata, and gossip tells the others.
 *
 * @param nodes the number of nodes
 * @param loss the share of packets that are lost
 * @param count the number of rumours
 * @param timing when nodes pass on news
 * @param seed makes the results repeatable
 */
public record Rumours(int nodes, double loss, int count, Timing timing, long seed) {

    /** Long enough for gossip to end. Push/pull is switched off, because it would hide which nodes gossip missed. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * Checks the values.
     *
     * @param nodes 2 to 60,000
     * @param loss from 0 to less than 1
     * @param count 1 or more
     * @param timing when nodes pass on news
     * @param seed any number
     * @throws ConfigurationException for the first invalid value; names the value and what is allowed
     */
    public Rumours {
        Settings.between("nodes", nodes, 2, Scenario.MAX_NODES);
        if (!(loss >= 0 && loss < 1)) {
            throw new ConfigurationException("loss", loss, "from 0 to less than 1");
        }
        Settings.atLeast("rumours", count, 1);
    }

    /**
     * {@return how each rumour spreads}
     *
     * @param told called after each rumour
     */
    public List<Spread> run(Runnable told) {
        Chance chance = new Chance(seed);
        Simulation simulation = Simulation.fast(chance, this::settings);
        List<Host> hosts =
                timing == Timing.IN_STEP ? simulation.formed(nodes, Duration.ZERO) : simulation.formed(nodes);
        simulation.begin(new Loss(loss));
        simulation.advance(Duration.ofSeconds(2));
        RandomGenerator random = chance.stream("rumours");
        List<Spread> spreads = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Life origin = hosts.get(random.nextInt(nodes)).life().orElseThrow();
            spreads.add(spread(simulation, origin, "rumour " + i));
            told.run();
        }
        return spreads;
    }

    private MemberlistConfigBuilder settings(String name) {
        MemberlistConfigBuilder settings = MemberlistConfig.lan(name).pushPullInterval(Duration.ZERO);
        return timing == Timing.AT_ONCE ? settings : settings.without(Refinement.EAGER_GOSSIP);
    }

    private static Spread spread(Simulation simulation, Life origin, String text) {
        Bytes rumour = Bytes.of(text.getBytes(StandardCharsets.UTF_8));
        List<Duration> heard = new ArrayList<>();
        Duration begin = simulation.elapsed();
        SimulationListener hearing = new SimulationListener() {
            @Override
            public void event(Life observer, Kind kind, Node node) {
                if (kind == Kind.UPDATED && observer != origin && node.meta().equals(rumour)) {
                    heard.add(simulation.elapsed().minus(begin));
                }
            }
        };
        long packetsBefore = simulation.network().packetsSent();
        Subscription listening = simulation.listen(hearing);
        origin.updateMeta(rumour);
        simulation.advance(TIMEOUT);
        listening.close();
        return new Spread(
                simulation.hosts().size() - 1,
                List.copyOf(heard),
                simulation.network().packetsSent() - packetsBefore);
    }
}
