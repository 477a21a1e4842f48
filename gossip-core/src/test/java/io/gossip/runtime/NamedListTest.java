package io.gossip.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.testing.Allocation;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NamedListTest {

    private record Thing(String name, int version) {}

    @Test
    void followsAnyChangesLikeASortedMap() {
        SplittableRandom random = new SplittableRandom(1);
        TreeMap<String, Thing> expected = new TreeMap<>();
        TreeMap<String, Thing> copy = new TreeMap<>();
        NamedList<Thing> list = new NamedList<>(List.of(), Thing::name);
        for (int step = 0; step < 600; step++) {
            List<Thing> before = list.all();
            List<Thing> contentBefore = List.copyOf(before);
            boolean grows = step / 150 % 2 == 0;
            for (int change = random.nextInt(40); change > 0; change--) {
                String name = "n" + random.nextInt(500);
                if (grows && random.nextInt(10) > 0) {
                    Thing thing = new Thing(name, step);
                    expected.put(name, thing);
                    list = list.with(thing);
                } else {
                    expected.remove(name);
                    list = list.without(name);
                }
                assertThat(list.find(name)).isSameAs(expected.get(name));
            }
            NamedList.<Thing>changes(step % 3 == 0 ? contentBefore : before, list.all(), Thing::name, (old, now) -> {
                assertThat(now).isNotSameAs(old);
                assertThat(now == null ? copy.remove(old.name) : copy.put(now.name, now))
                        .isSameAs(old);
            });
            List<Thing> sorted = new ArrayList<>(expected.values());
            assertThat(sorted.equals(list.all()) && list.all().equals(sorted)).isTrue();
            assertThat(copy.equals(expected)).isTrue();
            assertThat(before.equals(contentBefore)).isTrue();
        }
    }

    @Test
    void comparingAChangedCopySkipsWhatIsShared() {
        NamedList<Thing> list = things(10_000);
        Thing changed = new Thing("n5000", 1);
        AtomicInteger looks = new AtomicInteger();
        List<Thing> found = new ArrayList<>();
        NamedList.<Thing>changes(
                list.all(),
                list.with(changed).all(),
                thing -> {
                    looks.incrementAndGet();
                    return thing.name;
                },
                (old, now) -> found.add(now));
        assertThat(found).containsExactly(changed);
        assertThat(looks).hasValue(2);
    }

    @Test
    void readingAllocatesNothing() {
        NamedList<Thing> list = things(1_000);
        Thing[] read = new Thing[2];
        assertThat(Allocation.of(() -> {
                    read[0] = list.find("n500");
                    read[1] = list.all().get(999);
                }))
                .isZero();
        assertThat(read).extracting(Thing::name).containsExactly("n500", "n999");
    }

    @Test
    void cannotBeModified() {
        List<Thing> all = things(2).all();
        assertThatThrownBy(all::clear).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> all.set(0, all.get(1))).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> all.removeIf(any -> true)).isInstanceOf(UnsupportedOperationException.class);
    }

    private static NamedList<Thing> things(int count) {
        return new NamedList<>(
                IntStream.range(0, count).mapToObj(i -> new Thing("n" + i, 0)).toList(), Thing::name);
    }
}
