package io.gossip.simulator.rumour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RumoursTest {

    private static final long ROUND_NANOS = 200_000_000;
    private static final long LATENCY_NANOS = 1_000_000;

    @Test
    void rumourReachesAHundredNodesWithinHalfASecond() {
        List<Spread> spreads = new Rumours(100, 0, 20, Timing.AT_ONCE, 1).run(() -> {});

        assertThat(spreads)
                .allSatisfy(spread -> assertThat(spread.missedSomebody()).isFalse())
                .allSatisfy(
                        spread -> assertThat(spread.reached(1).orElseThrow()).isLessThan(Duration.ofMillis(500)));
    }

    @Test
    void waitingForTheTickTakesLonger() {
        Duration atOnce = slowest(new Rumours(100, 0, 10, Timing.AT_ONCE, 1));
        Duration atTheTick = slowest(new Rumours(100, 0, 10, Timing.AT_THE_TICK, 1));

        assertThat(atTheTick).isGreaterThan(atOnce.multipliedBy(3).dividedBy(2));
    }

    /** The others learn of it from probes, which have their own interval. */
    @Test
    void inRoundsMostNodesLearnOfItRightAfterATick() {
        List<Spread> spreads = new Rumours(100, 0, 10, Timing.IN_STEP, 1).run(() -> {});

        assertThat(spreads)
                .allSatisfy(spread -> assertThat(spread.heard())
                        .filteredOn(time -> time.toNanos() % ROUND_NANOS == LATENCY_NANOS)
                        .hasSizeGreaterThan(60));
    }

    /** The expected values are means of many runs of the same model, written independently. */
    @Test
    void modelOfMemberlistsRuleTakesTheExpectedNumberOfRounds() {
        assertThat(meanRounds(30, 1)).isCloseTo(4.3, within(0.15));
        assertThat(meanRounds(100, 1)).isCloseTo(5.7, within(0.15));
        assertThat(meanRounds(100, 0.75)).isCloseTo(6.9, within(0.15));
        assertThat(meanRounds(1_000, 1)).isCloseTo(8.2, within(0.15));
    }

    private static double meanRounds(int nodes, double delivered) {
        RandomGenerator random = new SplittableRandom(1);
        GossipModel rounds = new GossipModel(nodes, delivered);
        return IntStream.range(0, 500)
                .mapToObj(i -> rounds.untilAllKnow(random))
                .flatMapToInt(OptionalInt::stream)
                .average()
                .orElseThrow();
    }

    @Test
    void shareIsReachedWhenEnoughNodesKnow() {
        Spread spread = new Spread(4, List.of(Duration.ofMillis(1), Duration.ofMillis(2), Duration.ofMillis(3)), 9);

        assertThat(spread.reached(0.5)).contains(Duration.ofMillis(2));
        assertThat(spread.reached(0.51)).contains(Duration.ofMillis(3));
        assertThat(spread.reached(1)).isEmpty();
        assertThat(spread.missedSomebody()).isTrue();
    }

    private static Duration slowest(Rumours rumours) {
        return rumours.run(() -> {}).stream()
                .map(spread -> spread.reached(1).orElseThrow())
                .max(Duration::compareTo)
                .orElseThrow();
    }
}
