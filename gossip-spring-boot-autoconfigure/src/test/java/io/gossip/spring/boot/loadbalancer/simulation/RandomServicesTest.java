package io.gossip.spring.boot.loadbalancer.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the starter's load balancer beside round robin in {@linkplain RandomService random services}, with the same calls. It must
 * not do harm, it must help where that clearly pays, and no kind of service may fare clearly worse than with the release.
 * The properties {@code services.first} and {@code services.count} choose the seeds, and {@code services.chart} names a
 * file for the chart.
 */
@ExtendWith(QuietLog.class)
@Tag("slow")
@Tag("random-services")
class RandomServicesTest {

    /** The seeds from 0 to this have figures of the release. */
    private static final int RECORDED = 1_000;

    /** So many of those are slower than with round robin with the release. */
    private static final int SLOWER_IN_RELEASE = 13;

    /** On seeds that were not used for tuning, the release does worse than round robin in about one service in 100. */
    private static final int WORSE_ONE_IN = 50;

    /** The safeguards can mistake a service's ordinary errors for harm, and then stop avoiding. The release misses one in ten. */
    private static final int MISSES_ONE_IN = 6;

    private static final long FIRST = Long.getLong("services.first", 0);
    private static final int COUNT = Integer.getInteger("services.count", RECORDED);

    private final SoftAssertions softly = new SoftAssertions();

    @Test
    void httpCallsGainWhereAvoidingPaysAndRarelyLose() throws IOException {
        List<Comparison> all = compare(COUNT, false);
        if (System.getProperty("services.chart") != null) {
            Files.writeString(Path.of(System.getProperty("services.chart")), Chart.of(all));
        }
        if (FIRST == 0 && COUNT >= RECORDED) {
            compareWithRelease(all.subList(0, RECORDED));
        }
        softly.assertAll();
    }

    /** The protocols share the code that chooses and judges, so fewer services are enough. */
    @Test
    void grpcCallsGainWhereAvoidingPaysAndRarelyLose() {
        compare(Math.max(COUNT / 4, 1), true);
        softly.assertAll();
    }

    private void compareWithRelease(List<Comparison> services) throws IOException {
        softly.assertThat(services.stream().filter(Comparison::isSlower).map(Comparison::seed))
                .as("seeds of the services that are slower than with round robin")
                .hasSizeLessThanOrEqualTo(SLOWER_IN_RELEASE);
        Map<String, Figures> now = Figures.byKind(services);
        Files.writeString(Path.of("target", "figures.txt"), Figures.table(now));
        List<Figures> released = Figures.ofRelease();
        assertThat(released.stream().map(Figures::kind)).containsExactlyElementsOf(now.keySet());
        for (Figures before : released) {
            Figures after = now.get(before.kind());
            assertThat(after.plain())
                    .as("the services have changed, so released-figures.txt must be recorded again")
                    .isCloseTo(before.plain(), within(0.01));
            softly.assertThat(after.isClearlyWorseThan(before))
                    .as("now%n%s%nis clearly worse than the release%n%s", after, before)
                    .isFalse();
        }
    }

    private List<Comparison> compare(int count, boolean grpc) {
        List<Comparison> all = LongStream.range(FIRST, FIRST + count)
                .parallel()
                .mapToObj(seed -> Comparison.of(seed, grpc))
                .toList();
        List<Comparison> worse = all.stream().filter(Comparison::isWorse).toList();
        List<Comparison> missed =
                all.stream().filter(Comparison::missesMostOfTheGain).toList();
        long paying = all.stream().filter(Comparison::avoidingPays).count();
        Figures average = Figures.byKind(all).get("all");
        System.out.printf(
                Locale.ROOT,
                "Of %d services over %s, %d lose more calls than with round robin. On average they lose %.1f %% against %.1f %%. "
                        + "Avoiding clearly pays in %d, and %d of those miss most of the gain. "
                        + "%d are slower, and the 99th percentile is %.0f %% of that with round robin on average.%s%s%n",
                count,
                grpc ? "gRPC" : "HTTP",
                worse.size(),
                average.lost(),
                average.plain(),
                paying,
                missed.size(),
                all.stream().filter(Comparison::isSlower).count(),
                average.tail(),
                worse.isEmpty() ? "" : "\nWorse: " + worse,
                missed.isEmpty() ? "" : "\nMissed: " + missed);
        softly.assertThat(worse.size())
                .as("services that do worse")
                .isLessThanOrEqualTo(FIRST == 0 && count <= RECORDED ? count / RECORDED : count / WORSE_ONE_IN);
        softly.assertThat((long) missed.size())
                .as("services that miss the gain")
                .isLessThanOrEqualTo(paying / MISSES_ONE_IN);
        return all;
    }
}
