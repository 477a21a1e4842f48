package io.gossip.memberlist.internal.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.memberlist.Say;
import io.gossip.memberlist.internal.link.KeyGreeting.Entry;
import io.gossip.memberlist.internal.link.KeyGreeting.State;
import io.gossip.wire.Bytes;
import io.gossip.wire.PacketKey;
import io.gossip.wire.WireException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What nodes tell each other at the start of a TLS stream (protocol reference, section 12.5). */
class KeyGreetingTest {

    private static final Bytes KEY = Say.text("aaaaaaaaaaaaaaaa");

    private final SplittableRandom random = new SplittableRandom(25);

    /** Any greeting that can be decoded, from a few keys, so that they repeat. */
    static KeyGreeting any(SplittableRandom random) {
        return new KeyGreeting(
                Stream.generate(() -> {
                            byte[] key = new byte[16];
                            key[0] = (byte) random.nextInt(200);
                            return new Entry(
                                    Bytes.of(key),
                                    List.of(State.values()).get(random.nextInt(4)),
                                    random.nextLong(PacketKey.OLDEST_SECONDS * 1000) >> random.nextInt(42),
                                    random.nextInt(4) == 0 ? random.nextLong() : KeyGreeting.NO_END,
                                    random.longs(random.nextInt(4) == 0 ? 2 : 0)
                                            .boxed()
                                            .toList());
                        })
                        .limit(random.nextInt(KeyGreeting.MAX_ENTRIES + 1) >> random.nextInt(5))
                        .toList(),
                true);
    }

    @Test
    void greetingIsReadOnceItIsComplete() throws WireException {
        for (int i = 0; i < 50; i++) {
            KeyGreeting greeting = any(random);
            ByteBuffer bytes = greeting.encode();
            ByteBuffer start = bytes.slice(0, random.nextInt(bytes.remaining()));
            assertThat(KeyGreeting.decode(start)).isNull();
            assertThat(start.position()).isZero();
            assertThat(KeyGreeting.decode(bytes)).isEqualTo(greeting);
            assertThat(bytes.hasRemaining()).isFalse();
        }
    }

    @Test
    void shortFormIsThatOfTheOlderRelease() throws WireException {
        List<Entry> entries = List.of(
                Entry.shared(KEY),
                new Entry(KEY, State.EXPOSED, 5_500, 7, List.of(1L)),
                new Entry(KEY, State.RETIRED, 9_000, 7, List.of()));
        assertThat(PacketKey.decode(new KeyGreeting(entries, false).encode()))
                .containsExactly(new PacketKey(KEY, PacketKey.OLDEST_SECONDS), new PacketKey(KEY, 5));
    }

    @Test
    void tooManyKeysAreRejectedBeforeTheyArrive() {
        assertThatThrownBy(() -> KeyGreeting.decode(ByteBuffer.wrap(new byte[] {-1, KeyGreeting.MAX_ENTRIES + 1})))
                .isInstanceOf(WireException.class);
    }

    @Test
    void damagedGreetingIsRejectedOrWithinTheLimits() {
        int rejected = 0;
        for (int i = 0; i < 5_000; i++) {
            ByteBuffer bytes = ByteBuffer.wrap(Bytes.of(any(random).encode()).toArray());
            for (int damage = random.nextInt(4); damage >= 0; damage--) {
                bytes.put(random.nextInt(bytes.limit()), (byte) random.nextInt());
            }
            try {
                KeyGreeting read = KeyGreeting.decode(bytes);
                if (read != null) {
                    assertThat(read.entries())
                            .hasSizeLessThanOrEqualTo(KeyGreeting.MAX_ENTRIES)
                            .allMatch(entry -> entry.ageMillis() >= 0
                                    && entry.authorities().size() <= KeyGreeting.MAX_AUTHORITIES);
                }
            } catch (WireException e) {
                rejected++;
            }
        }
        assertThat(rejected).isGreaterThan(500);
    }
}
