package io.gossip.memberlist.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Say;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.wire.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberRingTest {

    private final Random random = new Random(1);

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 10, 101})
    void everyMemberIsProbedByExactlyOneNodeInEachTurn(int size) {
        List<String> names = names(size);
        List<MemberRing> rings = names.stream().map(name -> ring(name, names)).toList();
        LongStream.range(-5, 250)
                .forEach(turn -> assertThat(rings.stream().map(ring -> ring.inTurn(turn).name))
                        .containsExactlyInAnyOrderElementsOf(names));
    }

    @Test
    void membersThatCameAndWentLeaveNoTrace() {
        List<String> all = names(20);
        MemberRing ring = ring("n3", all);
        all.subList(10, 20).forEach(name -> ring.gone(entry(name)));
        assertThat(successors(ring)).isEqualTo(successors(ring("n3", all.subList(0, 10))));
    }

    @Test
    void namesWithOneHashHaveAnOrder() {
        List<String> names = List.of("AaAa", "AaBB", "BBAa", "BBBB");
        assertThat(successors(ring("AaBB", names))).containsExactly("BBAa", "BBBB", "AaAa");
    }

    @Test
    void membersWithSimilarNamesAreNotNeighbours() {
        List<String> names = IntStream.range(0, 900)
                .mapToObj(i -> "zone" + i % 3 + "-" + i / 3)
                .toList();
        StringBuilder zones = new StringBuilder();
        successors(ring("zone0-0", names)).forEach(name -> zones.append(name.charAt(4)));
        assertThat(zones).doesNotContainPattern("(.)\\1{9}");
    }

    /** Nodes of different releases share the schedule. */
    @Test
    void theOrderNeverChanges() {
        MemberRing ring = ring("n0", names(6));
        assertThat(successors(ring)).containsExactly("n4", "n3", "n1", "n2", "n5");
        assertThat(LongStream.range(1_800_000_000, 1_800_000_007).mapToObj(turn -> ring.inTurn(turn).name))
                .containsExactly("n3", "n1", "n2", "n5", "n4", "n4", "n3");
    }

    private static List<String> names(int size) {
        return IntStream.range(0, size).mapToObj(i -> "n" + i).toList();
    }

    /** Each node learns of the members in another order. */
    private MemberRing ring(String self, List<String> names) {
        List<String> shuffled = new ArrayList<>(names);
        Collections.shuffle(shuffled, random);
        MemberRing ring = new MemberRing(self);
        shuffled.forEach(name -> ring.joined(entry(name)));
        return ring;
    }

    private static List<String> successors(MemberRing ring) {
        return IntStream.range(0, ring.others())
                .mapToObj(between -> ring.successor(between).name)
                .toList();
    }

    private static MemberEntry entry(String name) {
        return new MemberEntry(name, Say.addressOf("b"), Bytes.EMPTY, Say.VERSIONS, 0);
    }
}
