package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.failover.HostProcess.RemoteCaller;
import io.gossip.benchmarks.failover.HostProcess.RemoteInstance;
import java.util.ArrayList;
import java.util.List;

/**
 * How long a balanced call over loopback takes with the starter on both sides, and with Spring's round robin. Both callers are in one JVM, and
 * all instances in another, so that they share the compiled code. The result has a line for each round: the nanoseconds of a call with each.
 */
public final class Overhead {

    static final String RESULT = "overhead";

    private static final int INSTANCES = 3;
    private static final int CALLS_PER_TURN = 50;
    private static final long WARM_UP_MILLIS = 60_000;
    private static final long MEASURED_MILLIS = 90_000;
    private static final List<String> FULL_JVM = List.of("-Xms256m", "-Xmx256m");

    private Overhead() {}

    /**
     * Measures.
     *
     * @param args none
     */
    public static void main(String[] args) {
        try (Lab lab = new Lab(RESULT)) {
            Lab.progress("starting");
            HostProcess instances = lab.host("instances", "gossip", FULL_JVM);
            HostProcess callers = lab.host("callers", "gossip", FULL_JVM);
            Discovery cluster = Discovery.gossip();
            List<RemoteInstance> plain = new ArrayList<>();
            for (int i = 0; i < INSTANCES; i++) {
                instances.instance("gossip", Lab.port(), cluster.next());
                plain.add(instances.instance("plain", Lab.port(), Discovery.WITHOUT_GOSSIP));
            }
            RemoteCaller gossip = callers.balancedCaller("gossip", cluster.next());
            RemoteCaller spring = callers.balancedCaller(
                    "plain",
                    Discovery.listed("plain", plain)
                            .with(Discovery.WITHOUT_GOSSIP)
                            .next());
            Lab.progress("warming up");
            rounds(gossip, spring, WARM_UP_MILLIS);
            Lab.progress("measuring");
            Results.write(RESULT, rounds(gossip, spring, MEASURED_MILLIS));
        }
    }

    /** Each goes first once in a round, which cancels a drift in the machine's speed. */
    private static List<String> rounds(RemoteCaller gossip, RemoteCaller spring, long millis) {
        List<String> rounds = new ArrayList<>();
        long end = System.currentTimeMillis() + millis;
        while (System.currentTimeMillis() < end) {
            long ours = gossip.time(CALLS_PER_TURN);
            long theirs = spring.time(CALLS_PER_TURN) + spring.time(CALLS_PER_TURN);
            ours += gossip.time(CALLS_PER_TURN);
            rounds.add(ours / (2 * CALLS_PER_TURN) + "\t" + theirs / (2 * CALLS_PER_TURN));
        }
        return rounds;
    }
}
