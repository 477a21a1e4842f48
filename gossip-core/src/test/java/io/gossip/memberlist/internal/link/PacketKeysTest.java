package io.gossip.memberlist.internal.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.internal.Access;
import io.gossip.memberlist.Say;
import io.gossip.memberlist.internal.link.KeyGreeting.Entry;
import io.gossip.memberlist.internal.link.KeyGreeting.State;
import io.gossip.virtual.VirtualEventLoop;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.wire.Bytes;
import io.gossip.wire.Keyring;
import io.gossip.wire.PacketKey;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The keys that members make and exchange (protocol reference, section 12.5). */
class PacketKeysTest implements PacketKeys.Cluster {

    private static final Bytes THEIRS = Say.text("aaaaaaaaaaaaaaaa");
    private static final Bytes SHARED = Say.text("cccccccccccccccc");

    private final VirtualTime time = new VirtualTime();
    private final VirtualEventLoop loop = new VirtualNetwork(time, new SplittableRandom(1))
            .bind("10.0.0.1", 7946)
            .eventLoop();
    private final Keyring ring = new Keyring();
    private boolean first;
    private boolean olderRelease;
    private int rounds;

    @Test
    void keyThatNoOtherNodeHasSeenIsForgotten() {
        PacketKeys keys = start();
        assertThat(told(keys)).isEmpty();
        assertThat(ring.isEmpty()).isFalse();
        learn(keys, good(THEIRS, 5));
        assertThat(told(keys)).containsExactly(good(THEIRS, 5));
    }

    @Test
    void keyThatAnotherNodeHasIsKept() {
        PacketKeys keys = start();
        List<Entry> told = keys.answer(null, KeyGreeting.EMPTY).entries();
        assertThat(told).hasSize(1);
        learn(keys, good(THEIRS, 5));
        assertThat(told(keys)).hasSize(2).contains(told.get(0));
    }

    @Test
    void newKeyEncryptsOnlyAfterItHasReachedAllMembers() {
        first = true;
        PacketKeys keys = start();
        Bytes initial = keys.answer(null, KeyGreeting.EMPTY).entries().get(0).key();
        time.advance(Duration.ofMinutes(61));
        assertThat(told(keys)).hasSize(2);
        assertThat(ring.encrypting()).isEqualTo(initial);
        time.advance(Duration.ofMinutes(6));
        assertThat(ring.encrypting()).isNotEqualTo(initial);
        time.advance(Duration.ofHours(3));
        assertThat(told(keys)).as("old keys are forgotten").hasSizeBetween(2, 3);
        assertThat(rounds).as("no streams are opened for that").isZero();
    }

    @Test
    void onlyOneMemberRenewsTheKey() {
        PacketKeys keys = start();
        keys.answer(null, KeyGreeting.EMPTY);
        time.advance(Duration.ofHours(2));
        assertThat(told(keys)).hasSize(1);
    }

    @Test
    void configuredKeyEncryptsAndIsShared() {
        ring.add(SHARED);
        PacketKeys keys = start();
        learn(keys, good(THEIRS, 5000));
        assertThat(ring.encrypting()).isEqualTo(SHARED);
        assertThat(ring.keys()).containsExactly(SHARED);
        assertThat(told(keys)).containsExactly(Entry.shared(SHARED), good(THEIRS, 5000));
    }

    @Test
    void lentKeyNeitherEncryptsNorIsPassedOn() {
        PacketKeys keys = start();
        learn(keys, Entry.shared(SHARED));
        assertThat(ring.encrypting()).isNotNull().isNotEqualTo(SHARED);
        assertThat(told(keys)).extracting(Entry::key).doesNotContain(SHARED);
    }

    @Test
    void retiredKeyStaysRetiredIfItIsToldAgain() {
        PacketKeys keys = startWithExpiringHolder();
        time.advance(Duration.ofMinutes(1));
        learn(keys, good(THEIRS, 80));
        assertThat(told(keys)).extracting(Entry::state).containsExactly(State.GOOD, State.RETIRED);
        assertThat(ring.encrypting()).isNotEqualTo(THEIRS);
    }

    @Test
    void exposedKeyIsReplacedAtThePaceOfTheOlderRelease() {
        olderRelease = true;
        PacketKeys keys = startWithExpiringHolder();
        time.advance(Duration.ofMinutes(5));
        assertThat(ring.encrypting()).isEqualTo(THEIRS);
        time.advance(Duration.ofSeconds(45));
        assertThat(ring.encrypting()).isNotEqualTo(THEIRS);
        assertThat(told(keys)).extracting(Entry::state).containsExactly(State.GOOD, State.EXPOSED);
        time.advance(Duration.ofSeconds(30));
        assertThat(told(keys)).extracting(Entry::state).containsExactly(State.GOOD, State.RETIRED);
    }

    @Test
    void keysAreReplacedWhenTheLastMemberOfTheOlderReleaseIsGone() {
        olderRelease = true;
        PacketKeys keys = start();
        learn(keys, good(THEIRS, 1000));
        time.advance(Duration.ofMinutes(1));
        olderRelease = false;
        time.advance(Duration.ofSeconds(25));
        assertThat(told(keys)).extracting(Entry::state).containsExactly(State.GOOD, State.RETIRED);
    }

    @Test
    void numberOfKeysIsLimited() {
        PacketKeys keys = start();
        for (int i = 0; i < 100; i++) {
            learn(keys, good(Bytes.of(new byte[] {(byte) i, 1, 2, 3, 4, 5, 6, 7, 8, 9, 0, 1, 2, 3, 4, 5}), i));
        }
        assertThat(told(keys)).hasSizeBetween(8, PacketKey.MAX_KEYS);
    }

    @Test
    void noGreetingTurnsEncryptionOffOrOutlastsTheAccessOfItsSender() {
        SplittableRandom random = new SplittableRandom(25);
        PacketKeys keys = start();
        Access sender = new Access(loop.calendarTime().plusSeconds(1000), Certificates.AUTHORITY);
        for (int i = 0; i < 1000; i++) {
            keys.learn(sender, KeyGreetingTest.any(random));
            assertThat(ring.encrypting()).isNotNull();
            assertThat(told(keys)).hasSizeLessThanOrEqualTo(KeyGreeting.MAX_ENTRIES);
            time.advance(Duration.ofSeconds(1));
        }
        assertThat(rounds).as("at most one round in a second").isLessThanOrEqualTo(1001);
        List<Bytes> known = keys.answer(sender, KeyGreeting.EMPTY).entries().stream()
                .map(Entry::key)
                .toList();
        time.advance(Duration.ofSeconds(40));
        assertThat(told(keys))
                .filteredOn(entry -> entry.state() != State.RETIRED)
                .extracting(Entry::key)
                .containsExactly(ring.encrypting())
                .doesNotContainAnyElementsOf(known);
    }

    private PacketKeys start() {
        PacketKeys keys = new PacketKeys(ring, loop, new SplittableRandom(1), authority -> authority > 0, this);
        keys.start();
        return keys;
    }

    private PacketKeys startWithExpiringHolder() {
        PacketKeys keys = start();
        learn(keys, good(THEIRS, 20));
        keys.answer(new Access(loop.calendarTime().plusSeconds(5), Certificates.AUTHORITY), KeyGreeting.EMPTY);
        return keys;
    }

    private static Entry good(Bytes key, long ageSeconds) {
        return new Entry(key, State.GOOD, ageSeconds * 1000, KeyGreeting.NO_END, List.of());
    }

    private static void learn(PacketKeys keys, Entry entry) {
        keys.learn(null, new KeyGreeting(List.of(entry), true));
    }

    private static List<Entry> told(PacketKeys keys) {
        return keys.greeting(null, true).entries();
    }

    @Override
    public boolean isFirst() {
        return first;
    }

    @Override
    public int rank() {
        return 0;
    }

    @Override
    public boolean hasOlderRelease() {
        return olderRelease;
    }

    @Override
    public long exchangeNanos() {
        return Duration.ofSeconds(30).toNanos();
    }

    @Override
    public void tellOthers() {
        rounds++;
    }
}
