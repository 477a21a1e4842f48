package io.gossip.memberlist.internal.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.gossip.memberlist.SeedAddress;
import io.gossip.virtual.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LostMembersTest {

    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final VirtualTime time = new VirtualTime();
    private final LostMembers lost = new LostMembers(Duration.ofHours(1), time::nanoTime);
    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void drawsSomeAtRandomAndEachOnce() {
        crash("b");
        crash("c");
        assertThat(lost.some(9, random)).containsExactlyInAnyOrder(at("b"), at("c"));
        assertThat(lost.some(1, random)).hasSize(1);
        lost.remove("b");
        assertThat(lost.some(9, random)).containsExactly(at("c"));
    }

    @Test
    void forgetsMembersThatAreLostForTooLong() {
        crash("b");
        crash("c");
        time.advance(Duration.ofMinutes(1));
        crash("b");
        time.advance(Duration.ofMinutes(58));
        assertThat(lost.size()).isEqualTo(2);
        time.advance(Duration.ofMinutes(1));
        assertThat(lost.all()).containsExactly(at("b"));
        time.advance(Duration.ofMinutes(1));
        assertThat(lost.size()).isZero();
    }

    @Test
    void aMemberOfAnEarlierRunHasOnlyTheRestOfItsTime() {
        lost.remembered(at("expired"), NOON.minus(Duration.ofDays(400_000)), NOON);
        lost.remembered(at("old"), NOON.minus(Duration.ofMinutes(50)), NOON);
        lost.remembered(at("future"), NOON.plus(Duration.ofDays(9)), NOON);
        assertThat(lost.times()).containsOnly(entry("old", NOON.minus(Duration.ofMinutes(50))), entry("future", NOON));
        time.advance(Duration.ofMinutes(10));
        assertThat(lost.all()).containsExactly(at("future"));
    }

    @Test
    void keepsTheLastOnesIfTooManyAreLost() {
        IntStream.range(0, 300).forEach(i -> crash("n" + i));
        assertThat(lost.all())
                .hasSize(LostMembers.MAX_MEMBERS)
                .contains(at("n299"))
                .doesNotContain(at("n0"));
    }

    @Test
    void crashesOneByOneAreNoSplit() {
        IntStream.range(0, 50).forEach(i -> crash("n" + i));
        assertThat(splitOff()).isEmpty();
    }

    @Test
    void halfOfTheMembersWithinAShortTimeAreSplitOff() {
        crash("earlier");
        time.advance(Duration.ofMinutes(3));
        assertThat(lost.failed(at("b"), NOON, 3)).isFalse();
        assertThat(lost.failed(at("c"), NOON, 2)).isTrue();
        assertThat(splitOff()).containsOnly(at("b"), at("c"));
    }

    @Test
    void aSplitSoonAfterALargerLossIsNoticedToo() {
        for (int remaining = 19; remaining >= 12; remaining--) {
            lost.failed(at("zone" + remaining), NOON, remaining);
        }
        time.advance(Duration.ofSeconds(110));
        for (int remaining = 11; remaining >= 6; remaining--) {
            lost.failed(at("n" + remaining), NOON, remaining);
            time.advance(Duration.ofSeconds(6));
        }
        assertThat(splitOff()).contains(at("n6"), at("n7"), at("n8"));
    }

    @Test
    void laterCrashesDoNotDisplaceMembersThatAreSplitOff() {
        lost.failed(at("b"), NOON, 1);
        time.advance(Duration.ofMinutes(3));
        IntStream.range(0, 300).forEach(i -> crash("n" + i));
        assertThat(splitOff()).containsOnly(at("b"));
    }

    @Test
    void theLatestSplitIsPreferredToAZoneThatFailedBefore() {
        for (int remaining = 103; remaining >= 4; remaining--) {
            lost.failed(at("zone" + remaining), NOON, remaining);
        }
        time.advance(Duration.ofMinutes(10));
        lost.failed(at("b"), NOON, 3);
        lost.failed(at("c"), NOON, 2);
        assertThat(splitOff()).filteredOn(List.of(at("b"), at("c"))::contains).hasSizeGreaterThan(200);
    }

    /** A thousand draws. */
    private List<SeedAddress> splitOff() {
        return IntStream.range(0, 1000)
                .mapToObj(draw -> lost.oneSplitOff(random))
                .flatMap(List::stream)
                .toList();
    }

    /** One member of five fails. */
    private void crash(String name) {
        lost.failed(at(name), NOON, 4);
    }

    private static SeedAddress at(String name) {
        return new SeedAddress(name, name + ".example", 7946);
    }
}
