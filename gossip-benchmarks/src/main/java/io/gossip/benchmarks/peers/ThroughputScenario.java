package io.gossip.benchmarks.peers;

import java.util.List;

/**
 * One node sends messages to all others: for five seconds at each of several increasing rates, and then, in a new cluster, ten thousand at
 * once. Delays count from when the last message is due, so a library gains nothing by blocking its sender.
 */
record ThroughputScenario(Peer peer, Records records) implements Scenario {

    private static final String NAME = "throughput";
    private static final List<Integer> RATES = List.of(10, 30, 50, 100, 200, 500, 1_000, 5_000, 10_000, 20_000, 50_000);
    private static final int SECONDS_A_RATE = 5;
    private static final int BURST = 10_000;
    private static final String PADDING = "x".repeat(80);

    /** No higher rate is tried after this many in a row were too high. A single one may be bad luck. */
    private static final int MISSES = 2;

    /** What counts as keeping up. */
    private static final double SHORT_DRAIN_SECONDS = 1;

    private static final double RATE_LIMIT_SECONDS = 5;
    private static final double BURST_LIMIT_SECONDS = 30;

    /**
     * What became of the messages of one rate.
     *
     * @param delivered the share of them that came, at the node that got least
     * @param drainSeconds from when the last one was due to be sent until the last arrival
     * @param cpuSeconds meanwhile
     */
    private record Outcome(double delivered, double drainSeconds, double cpuSeconds) {}

    private interface Part {
        void measure(Cluster cluster, int attempt) throws Exception;
    }

    @Override
    public void run(int nodes, int tries) throws Exception {
        Cluster cluster = null; // the last one ends with the process: after a burst, some take minutes to stop
        for (int attempt = 0; attempt < tries; attempt++) {
            for (Part part : List.<Part>of(this::rates, this::burst)) {
                if (cluster != null) {
                    cluster.stop();
                }
                cluster = Cluster.startSettled(peer, nodes);
                if (!cluster.joined()) {
                    records.add(NAME, nodes, attempt, Records.NOT_JOINED, 1);
                    return;
                }
                part.measure(cluster, attempt);
            }
        }
    }

    private void rates(Cluster cluster, int attempt) throws Exception {
        int nodes = cluster.members().size();
        int sustained = 0;
        int misses = 0;
        for (int rate : RATES) {
            Outcome outcome = send(cluster, "rate " + rate, rate * SECONDS_A_RATE, SECONDS_A_RATE, RATE_LIMIT_SECONDS);
            records.add(NAME, nodes, attempt, "delivered_percent_at_" + rate, outcome.delivered * 100);
            records.add(NAME, nodes, attempt, "drain_s_at_" + rate, outcome.drainSeconds);
            records.add(NAME, nodes, attempt, "cpu_s_at_" + rate, outcome.cpuSeconds);
            if (outcome.delivered == 1 && outcome.drainSeconds <= SHORT_DRAIN_SECONDS) {
                sustained = rate;
                misses = 0;
            } else if (++misses == MISSES) {
                break;
            }
            Thread.sleep(2_000);
        }
        records.add(NAME, nodes, attempt, "sustained_per_s", sustained);
    }

    private void burst(Cluster cluster, int attempt) throws Exception {
        int nodes = cluster.members().size();
        Outcome burst = send(cluster, "burst", BURST, 0, BURST_LIMIT_SECONDS);
        records.add(NAME, nodes, attempt, "burst_delivered_percent", burst.delivered * 100);
        records.add(NAME, nodes, attempt, "burst_drain_s", burst.drainSeconds);
        records.add(NAME, nodes, attempt, "burst_cpu_s", burst.cpuSeconds);
    }

    /**
     * Sends from the first node to all others.
     *
     * @param round what these messages begin with
     * @param total how many
     * @param period over how many seconds they are spread
     * @param limit how many seconds to wait for them after that
     */
    private static Outcome send(Cluster cluster, String round, int total, double period, double limit)
            throws Exception {
        cluster.members().forEach(member -> member.view().expect(round + ":"));
        Cluster.Member sender = cluster.members().get(0);
        List<View> receivers =
                cluster.members().stream().skip(1).map(Cluster.Member::view).toList();
        double cpu = Meter.cpuSeconds();
        long start = System.nanoTime();
        for (int i = 0; i < total && Cluster.secondsSince(start) < period + limit; i++) {
            while (Cluster.secondsSince(start) < period * (i + 1) / total) {
                Thread.sleep(1);
            }
            String message = String.format("%s:%06d:%s", round, i, PADDING);
            sender.view().saw(message);
            sender.node().broadcast(message);
        }
        int least;
        do {
            Thread.sleep(10);
            least = receivers.stream().mapToInt(View::seen).min().orElse(total);
        } while (least < total && Cluster.secondsSince(start) < period + limit);
        double drain = Math.max(0, cluster.last(start, View::lastSeen) - period);
        return new Outcome((double) least / total, drain, Meter.cpuSeconds() - cpu);
    }
}
