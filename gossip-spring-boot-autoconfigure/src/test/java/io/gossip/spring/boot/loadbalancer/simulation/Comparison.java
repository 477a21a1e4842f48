package io.gossip.spring.boot.loadbalancer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.loadbalancer.simulation.Traffic.Call;
import java.util.List;
import java.util.Locale;

/**
 * One {@link RandomService}, whose calls go through the starter, through {@link RoundRobin} and through the {@link Oracle}.
 *
 * @param avoidingPays whether the callers have enough calls to find each sickness, and the oracle loses hardly a call
 */
record Comparison(
        long seed, boolean grpc, List<String> kinds, int calls, boolean avoidingPays, Shares ours, Shares roundRobin) {

    /** A caller needs about five calls to find a sick instance, and some more to notice its recovery. */
    private static final int CALLS_WORTH_LEARNING = 50;

    /**
     * What happened to the calls.
     *
     * @param lost a percentage
     * @param avoidable a percentage
     * @param tail the 99th percentile of the seconds that the successful ones took
     */
    record Shares(double lost, double avoidable, double tail) {

        static Shares of(List<Call> calls) {
            return new Shares(
                    100.0 * Traffic.lost(calls) / calls.size(),
                    100.0 * calls.stream().filter(Call::avoidable).count() / calls.size(),
                    Traffic.percentile99(calls.stream().filter(Call::good).toList()));
        }
    }

    static Comparison of(long seed, boolean grpc) {
        RandomService service = new RandomService(seed, grpc, grpc ? GrpcCaller::new : HttpCaller::new);
        List<Call> ours = service.run();
        List<Call> plain = new RandomService(seed, grpc, RoundRobin::new).run();
        assertThat(ours.size()).as("the calls of seed %d", seed).isEqualTo(plain.size());
        Shares roundRobin = Shares.of(plain);
        double needed =
                (double) CALLS_WORTH_LEARNING * service.traffic.callers.size() * Math.max(service.sicknesses, 1);
        boolean worthLearning = roundRobin.avoidable / 100 * plain.size() >= needed;
        boolean pays = worthLearning
                && Shares.of(new RandomService(seed, grpc, Oracle::new).run()).lost <= service.lostAnyway + 1;
        return new Comparison(seed, grpc, List.copyOf(service.kinds), ours.size(), pays, Shares.of(ours), roundRobin);
    }

    /** By two points more than three standard deviations of the difference between two such runs. */
    boolean isWorse() {
        return ours.lost - roundRobin.lost > 2 + 3 * Math.sqrt(2 * 100 * roundRobin.lost / calls);
    }

    /** The 99th percentile as a multiple of that with round robin. */
    double tailRatio() {
        return ours.tail > 0 && roundRobin.tail > 0 ? ours.tail / roundRobin.tail : 1;
    }

    /** By a quarter. Saving calls excuses that, because a call that round robin loses has no latency to compare. */
    boolean isSlower() {
        return tailRatio() > 1.25 && ours.lost > roundRobin.lost - 1;
    }

    boolean missesMostOfTheGain() {
        return avoidingPays && ours.avoidable > roundRobin.avoidable / 2;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%n%nSeed %d over %s loses %.1f %% of its calls, and round robin %.1f %%. "
                        + "Sick instances get %.1f %%, and %.1f %% with round robin. "
                        + "The 99th percentile is %.2f times that of round robin:%n%s",
                seed,
                grpc ? "gRPC" : "HTTP",
                ours.lost,
                roundRobin.lost,
                ours.avoidable,
                roundRobin.avoidable,
                tailRatio(),
                new RandomService(seed, grpc, RoundRobin::new));
    }
}
