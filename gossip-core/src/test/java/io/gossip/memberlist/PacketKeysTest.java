package io.gossip.memberlist;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.virtual.VirtualEventLoop;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.wire.Bytes;
import io.gossip.wire.Keyring;
import io.gossip.wire.PacketKey;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The keys that members make and exchange (protocol reference, section 12.5). */
class PacketKeysTest {

    private static final Duration EXCHANGE = Duration.ofSeconds(30);

    private final VirtualTime time = new VirtualTime();
    private final VirtualEventLoop loop = new VirtualNetwork(time, new SplittableRandom(1))
            .bind("10.0.0.1", 7946)
            .eventLoop();
    private final Keyring ring = new Keyring();
    private boolean renews;

    @Test
    void keyThatNoOtherNodeHasSeenIsForgotten() {
        PacketKeys keys = keys(ring, 1);
        assertThat(keys.greeting()).isEmpty();
        assertThat(ring.isEmpty()).isFalse();
        PacketKey theirs = new PacketKey(Say.text("aaaaaaaaaaaaaaaa"), 5);
        keys.learn(List.of(theirs));
        assertThat(keys.greeting()).containsExactly(theirs);
    }

    @Test
    void keyThatAnotherNodeHasIsKept() {
        PacketKeys keys = keys(ring, 1);
        List<PacketKey> told = keys.answer();
        assertThat(told).hasSize(1);
        keys.learn(List.of(new PacketKey(Say.text("aaaaaaaaaaaaaaaa"), 5)));
        assertThat(keys.greeting()).hasSize(2).contains(told.get(0));
    }

    @Test
    void newKeyEncryptsOnlyAfterItHasReachedAllMembers() {
        renews = true;
        PacketKeys keys = keys(ring, 1);
        Bytes first = keys.answer().get(0).key();
        keys.start();
        time.advance(Duration.ofMinutes(61));
        assertThat(keys.greeting()).hasSize(2);
        assertThat(encrypting()).isEqualTo(first);
        time.advance(Duration.ofMinutes(6));
        assertThat(encrypting()).isNotEqualTo(first);
        time.advance(Duration.ofHours(10));
        assertThat(keys.greeting()).as("old keys are forgotten").hasSizeBetween(2, 3);
        keys.stop();
    }

    @Test
    void onlyOneMemberRenewsTheKey() {
        PacketKeys keys = keys(ring, 1);
        keys.answer();
        keys.start();
        time.advance(Duration.ofHours(3));
        assertThat(keys.greeting()).hasSize(1);
    }

    @Test
    void configuredKeyEncryptsAndIsShared() {
        Bytes configured = Say.text("cccccccccccccccc");
        ring.add(configured);
        PacketKeys keys = keys(ring, 1);
        keys.learn(List.of(new PacketKey(Say.text("aaaaaaaaaaaaaaaa"), 5000)));
        assertThat(encrypting()).isEqualTo(configured);
        assertThat(ring.keys()).containsExactly(configured);
        assertThat(keys.greeting())
                .extracting(PacketKey::key)
                .containsExactly(configured, Say.text("aaaaaaaaaaaaaaaa"));
    }

    @Test
    void numberOfKeysIsLimited() {
        PacketKeys keys = keys(ring, 1);
        for (int i = 0; i < 100; i++) {
            keys.learn(List.of(
                    new PacketKey(Bytes.of(new byte[] {(byte) i, 1, 2, 3, 4, 5, 6, 7, 8, 9, 0, 1, 2, 3, 4, 5}), i)));
        }
        assertThat(keys.greeting()).hasSize(PacketKey.MAX_KEYS);
    }

    private @Nullable Bytes encrypting() {
        return ring.encrypting();
    }

    private PacketKeys keys(Keyring keyring, long seed) {
        return new PacketKeys(keyring, loop, new SplittableRandom(seed), () -> renews, EXCHANGE::toNanos);
    }
}
