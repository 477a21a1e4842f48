package io.gossip.spring.boot.loadbalancer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.loadbalancer.simulation.Traffic.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the starter's load balancer beside round robin in {@linkplain RandomService random services}, with the same calls.
 * The properties {@code services.first} and {@code services.count} choose the seeds, and {@code services.chart} names a
 * file for the chart.
 */
@ExtendWith(QuietLog.class)
class RandomServicesTest {

    /** The shares of lost calls, in percent. */
    record Result(long seed, int calls, double ours, double roundRobin) {

        boolean isWorse() {
            return exceeds(ours, roundRobin);
        }

        boolean isBetter() {
            return exceeds(roundRobin, ours);
        }

        /** By two points more than three standard deviations of the difference between two such runs. */
        private boolean exceeds(double one, double other) {
            return one - other > 2 + 3 * Math.sqrt(2 * 100 * other / calls);
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%n%nSeed %d loses %.1f %% of its calls, round robin %.1f %%:%n%s",
                    seed,
                    ours,
                    roundRobin,
                    new RandomService(seed, true));
        }
    }

    @Test
    @Tag("slow")
    void losesNoMoreCallsThanRoundRobinInAFewServices() {
        assertThat(compare(0, 40)).noneMatch(Result::isWorse);
    }

    /** Beyond the first thousand, the limits that the manual names show in up to one service of a thousand. */
    @Test
    @Tag("slow")
    @Tag("random-services")
    void losesNoMoreCallsThanRoundRobinInAThousandServicesAndFewerOnAverage() throws IOException {
        List<Result> all = compare(Long.getLong("services.first", 0), Integer.getInteger("services.count", 1_000));
        List<Result> worse = all.stream().filter(Result::isWorse).toList();
        double ours = all.stream().mapToDouble(Result::ours).average().orElseThrow();
        double roundRobin =
                all.stream().mapToDouble(Result::roundRobin).average().orElseThrow();
        System.out.printf(
                Locale.ROOT,
                "Of %d services, %d lose more calls than with round robin and %d fewer. On average %.1f %% against %.1f %%.%s%n",
                all.size(),
                worse.size(),
                all.stream().filter(Result::isBetter).count(),
                ours,
                roundRobin,
                worse.isEmpty() ? "" : " " + worse);
        if (System.getProperty("services.chart") != null) {
            Files.writeString(Path.of(System.getProperty("services.chart")), Chart.of(all));
        }

        assertThat(worse).hasSizeLessThanOrEqualTo((all.size() - 1) / 1_000);
        assertThat(ours).isLessThanOrEqualTo(all.size() < 1_000 ? 100 : roundRobin - 1);
    }

    private static List<Result> compare(long first, int count) {
        return LongStream.range(first, first + count)
                .parallel()
                .mapToObj(seed -> {
                    List<Call> ours = new RandomService(seed, true).run();
                    List<Call> roundRobin = new RandomService(seed, false).run();
                    assertThat(ours.size()).as("the calls of seed %d", seed).isEqualTo(roundRobin.size());
                    return new Result(seed, ours.size(), percentLost(ours), percentLost(roundRobin));
                })
                .toList();
    }

    private static double percentLost(List<Call> calls) {
        return 100.0 * Traffic.lost(calls) / calls.size();
    }
}
