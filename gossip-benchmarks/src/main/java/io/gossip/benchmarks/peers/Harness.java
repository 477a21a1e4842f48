package io.gossip.benchmarks.peers;

import io.gossip.benchmarks.common.Child;

/** Runs one scenario with one peer, and prints its {@link Records}. {@code Harness PEER SCENARIO NODES TRIES} */
public final class Harness {

    private Harness() {}

    /**
     * Ends the process, with a status other than 0 if the scenario fails.
     *
     * @param args peer, scenario, number of nodes, number of tries
     */
    public static void main(String[] args) {
        int status = 0;
        try {
            Peer peer = peer(args[0], args[1]);
            scenario(args[1], peer, new Records(peer, Child.answers()))
                    .run(Integer.parseInt(args[2]), Integer.parseInt(args[3]));
        } catch (Throwable e) {
            e.printStackTrace();
            status = 1;
        }
        // A library's threads may not end by themselves.
        Runtime.getRuntime().halt(status);
    }

    private static Peer peer(String name, String scenario) {
        return switch (name) {
            case "gossip" -> new GossipPeer(scenario.equals("startup"));
            case "jgroups" -> new JGroupsPeer();
            default -> throw new IllegalArgumentException("No such peer: " + name);
        };
    }

    private static Scenario scenario(String name, Peer peer, Records records) {
        return switch (name) {
            case "join" -> new JoinScenario(peer, records);
            case "event" -> new EventScenario(peer, records);
            case "burst" -> new BurstScenario(peer, records);
            case "startup" -> new StartupScenario(peer, records);
            case "idle" -> new IdleScenario(peer, records);
            case "deploy" -> new DeployScenario(peer, records);
            case "zone" -> new ZoneScenario(peer, records);
            default -> throw new IllegalArgumentException("No such scenario: " + name);
        };
    }
}
