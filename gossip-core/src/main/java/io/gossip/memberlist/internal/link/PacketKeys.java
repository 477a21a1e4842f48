package io.gossip.memberlist.internal.link;

import io.gossip.internal.Access;
import io.gossip.memberlist.internal.link.KeyGreeting.Entry;
import io.gossip.memberlist.internal.link.KeyGreeting.State;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.wire.Bytes;
import io.gossip.wire.Keyring;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys that encrypt packets between nodes with certificates (protocol reference, section 12.5). They are not
 * configured: nodes tell each other all their keys whenever they open a TLS stream, and one member makes a new key every hour.
 *
 * <p>A new key reaches all members with their regular exchanges of state, so nodes encrypt with it only after
 * {@link #SETTLING_EXCHANGES} of them. A node that has nevertheless missed it asks for it; see {@link MissingKeys}.
 *
 * <p>A node that starts makes a key, because it may be the first. If another node tells its keys first, that key has
 * never been used, and is forgotten. Otherwise a cluster would collect a key for each of its members.
 *
 * <p><b>Access ends with the certificate.</b> Each key carries the earliest expiry and the authorities of all nodes
 * that it was told to, as found by whoever told it, so this needs no help from the node that loses its access. When
 * that time passes, or such an authority is not trusted, the key is <i>exposed</i> for good. A new key is then passed
 * on at once and replaces it within seconds. Members of the older release cannot follow at that pace, so it takes as
 * long as any renewal while there is one.
 *
 * <p><b>A shared key is only lent.</b> Nodes without one need it to read the nodes that have it. They do not encrypt
 * with it, do not pass it on, and forget it unless it is told again, so it ends when no node is configured with it.
 *
 * <p>The alternative to these keys, DTLS, would need a session for each pair of nodes. The price is that any member can
 * forge the packets of another.
 */
public final class PacketKeys {

    /** The other members with certificates. */
    interface Cluster {

        /** Whether this node makes the hourly key. */
        boolean isFirst();

        /** How many members come before this one in replacing an exposed key. */
        int rank();

        /** Whether a member does not know of exposed keys. */
        boolean hasOlderRelease();

        /** The time between two regular exchanges of state. */
        long exchangeNanos();

        /** Opens streams to a few members. */
        void tellOthers();
    }

    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final long MILLISECOND = Duration.ofMillis(1).toNanos();
    private static final long RENEWAL_NANOS = Duration.ofHours(1).toNanos();
    private static final int SETTLING_EXCHANGES = 10;
    private static final int MAX_UNSETTLED = 8;

    /** The age at which a key takes over from an exposed one, which is then accepted for as long again. */
    private static final long TAKEOVER_NANOS = 10 * SECOND;

    /** Limits the work if each new key is exposed again, as it is while only some nodes distrust an authority. */
    private static final long SPACING_NANOS = 15 * SECOND;

    /** Hourly renewals end a key within this time, so later expiries are not urgent. */
    private static final Duration LIFE = Duration.ofHours(3);

    private static final long LOAN_NANOS = 50 * SECOND;
    private static final int MAX_SHARED = 8;
    private static final int MAX_EXPOSED = 12;

    /** Retired keys are told for a while, so that a member that was away stops using them. */
    private static final int MAX_RETIRED = 4;

    private static final int KEY_BYTES = 32;

    private final Keyring keyring;
    private final EventLoop loop;
    private final RandomGenerator random;
    private final Access.Trust trust;
    private final Cluster cluster;

    /** The youngest first. */
    private final List<Key> keys = new ArrayList<>();

    private final Map<Bytes, Long> lentAt = new LinkedHashMap<>();
    private final long createdAt;
    private @Nullable Key encrypting;
    private boolean told;
    private boolean mixed;
    private boolean news;
    private long spreadAt;
    private long learnedAt;
    private Timer next = () -> {};
    private Timer spreading = () -> {};

    /**
     * Creates the keys of a node.
     *
     * @param random as good as for nonces
     */
    public PacketKeys(Keyring keyring, EventLoop loop, RandomGenerator random, Access.Trust trust, Cluster cluster) {
        this.keyring = keyring;
        this.loop = loop;
        this.random = random;
        this.trust = trust;
        this.cluster = cluster;
        this.createdAt = loop.nanoTime();
        this.spreadAt = createdAt - SECOND;
        this.learnedAt = createdAt - TAKEOVER_NANOS;
        if (keyring.keys().isEmpty()) {
            make();
            arrange();
        } else {
            told = true; // the other nodes have the shared key, too
        }
    }

    public void start() {
        next = loop.schedule(SECOND, this::maintain);
    }

    public void stop() {
        next.cancel();
        spreading.cancel();
    }

    /** What this node tells another one at the start of a stream that it opens. */
    KeyGreeting greeting(@Nullable Access peer, boolean detailed) {
        return told ? tell(peer, detailed) : new KeyGreeting(List.of(), detailed);
    }

    /** What this node tells another one that has opened a stream, after it has learned the keys of that one. */
    KeyGreeting answer(@Nullable Access peer, KeyGreeting theirs) {
        told = true;
        if (keys.isEmpty() && theirs.entries().isEmpty()) {
            make(); // the peer has no shared key
            arrange();
        }
        return tell(peer, theirs.detailed());
    }

    /** Takes over the keys of another node. */
    void learn(@Nullable Access peer, KeyGreeting theirs) {
        List<Entry> packetKeys = new ArrayList<>();
        for (Entry entry : theirs.entries()) {
            if (entry.state() != State.SHARED) {
                packetKeys.add(entry);
            } else if (lentAt.size() < MAX_SHARED || lentAt.containsKey(entry.key())) {
                lentAt.put(entry.key(), loop.nanoTime());
            }
        }
        if (!told && !packetKeys.isEmpty()) {
            keys.clear();
            encrypting = null;
        }
        told |= !theirs.entries().isEmpty();
        packetKeys.forEach(entry -> find(entry.key()).ifPresent(key -> key.merge(entry, peer)));
        boolean learned = false;
        for (Entry entry : packetKeys) {
            if (find(entry.key()).isEmpty()) {
                Key key = new Key(entry.key());
                keys.add(key);
                key.merge(entry, peer);
                key.neverAccepted = entry.state() == State.RETIRED;
                learned |= entry.state() == State.GOOD;
            }
        }
        if (learned && encrypting != null) {
            learnedAt = loop.nanoTime();
        }
        arrange();
        if (learned && accepted().anyMatch(key -> key.exposed)) {
            spreadSoon();
        }
        news |= learned && !theirs.detailed(); // members will answer with the details
    }

    /** Whether this node has just learned a key beside its own, as when two clusters merge. Many members may lack either. */
    public boolean areSpreading() {
        return loop.nanoTime() - learnedAt < TAKEOVER_NANOS;
    }

    /**
     * Whether members have stopped encrypting with a key that is still accepted. A node without access can no longer read
     * their answers then, and takes them for dead.
     */
    public boolean isAbandoned(Bytes key) {
        return !mixed
                && find(key).filter(known -> known.exposed).isPresent()
                && good().anyMatch(successor -> successor.age() >= TAKEOVER_NANOS);
    }

    private KeyGreeting tell(@Nullable Access peer, boolean detailed) {
        keys.forEach(key -> key.heldBy(peer));
        return new KeyGreeting(
                Stream.concat(
                                keyring.keys().stream().limit(MAX_SHARED).map(Entry::shared),
                                keys.stream().map(Key::entry))
                        .toList(),
                detailed);
    }

    private void maintain() {
        next = loop.schedule(SECOND, this::maintain);
        boolean wasMixed = mixed;
        mixed = cluster.hasOlderRelease();
        if (wasMixed && !mixed) {
            // Those members have not recorded whom they told the keys.
            keys.stream().filter(key -> key.isAccepted(true)).forEach(Key::exposeAnew);
        }
        arrange();
        if (needsReplacement()) {
            make();
            arrange();
            news = true;
        } else if (needsRenewal()) {
            make();
            arrange();
        }
        if (news) {
            spread();
        }
    }

    private boolean needsRenewal() {
        if (keys.isEmpty()) {
            return loop.nanoTime() - createdAt >= cluster.exchangeNanos() && cluster.isFirst();
        }
        return keys.get(0).age() >= RENEWAL_NANOS && cluster.isFirst();
    }

    /** All members may notice at once. Each second, twice as many get their turn, so that only a few make a key. */
    private boolean needsReplacement() {
        if (keys.isEmpty() || good().findAny().isPresent()) {
            return false;
        }
        Key youngest = keys.get(0);
        // The older release keeps each key for long, and has room for only 16.
        long spacing = mixed && accepted().count() > 1 ? settlingNanos() : SPACING_NANOS;
        long waited = Math.min(loop.nanoTime() - youngest.exposedAt, youngest.age() - spacing);
        return waited >= SECOND * (Integer.SIZE - Integer.numberOfLeadingZeros(cluster.rank()));
    }

    private void make() {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        keys.add(0, new Key(Bytes.of(key)));
    }

    private void spreadSoon() {
        news = true;
        if (loop.nanoTime() - spreadAt >= SECOND) {
            spreading.cancel();
            spreading = loop.schedule(0, this::spread);
        }
    }

    private void spread() {
        news = false;
        spreadAt = loop.nanoTime();
        spreading.cancel();
        cluster.tellOthers();
    }

    /** Brings the states of the keys up to date, and gives the keyring those that are accepted. */
    private void arrange() {
        keys.sort(Comparator.comparingLong((Key key) -> key.madeAt).reversed());
        markExposed();
        // The last two settled keys are in use; others may have settled a moment earlier or later.
        forget(good().filter(Key::isSettled).skip(2));
        // Nodes that were cut off have each made a key. All must keep the same ones, whichever they hear of first.
        long unsettled = good().filter(key -> !key.isSettled()).count();
        forget(good().filter(key -> !key.isSettled()).limit(Math.max(0, unsettled - MAX_UNSETTLED)));
        forget(accepted().filter(key -> key.exposed && key != encrypting).skip(MAX_EXPOSED - 1));
        forget(keys.stream().filter(key -> !key.isAccepted(mixed)).skip(MAX_RETIRED));
        long now = loop.nanoTime();
        lentAt.values().removeIf(at -> now - at >= LOAN_NANOS || !keyring.keys().isEmpty());
        if (keys.isEmpty()) {
            return;
        }
        if (accepted().findAny().isEmpty()) {
            make(); // an empty keyring would turn encryption off
        }
        Key chosen = choose();
        encrypting = chosen;
        keyring.packetKeys(Stream.concat(
                        Stream.concat(Stream.of(chosen), accepted()).map(key -> key.bytes), lentAt.keySet().stream())
                .distinct()
                .toList());
    }

    /** Whoever has a key may have the older ones, too. */
    private void markExposed() {
        long second = loop.calendarTime().getEpochSecond();
        boolean exposed = false;
        for (Key key : keys) {
            exposed |= key.exposed
                    || second > key.until
                    || !key.authorities.stream().allMatch(trust::trusts);
            if (exposed) {
                key.expose();
            }
        }
        if (good().findAny().isPresent()) {
            for (Key key : keys) {
                if (key.exposed && !key.replaced && !key.neverAccepted) {
                    key.replaced = true;
                    key.replacedAt = loop.nanoTime();
                    spreadSoon();
                }
            }
        }
    }

    /** The youngest good key that all members have. While there is none, the one that most of them are likely to have. */
    private Key choose() {
        long takeover = mixed ? settlingNanos() : TAKEOVER_NANOS;
        return good().filter(Key::isSettled)
                .findFirst()
                .or(() -> oldest(good().filter(key -> key.age() >= takeover)))
                .or(() -> good().filter(key -> key == encrypting && key.age() >= TAKEOVER_NANOS)
                        .findFirst())
                .or(() -> accepted().filter(key -> key.age() >= takeover).findFirst())
                .or(() -> oldest(accepted()))
                .orElseThrow();
    }

    private static Optional<Key> oldest(Stream<Key> youngestFirst) {
        return youngestFirst.reduce((younger, older) -> older);
    }

    private void forget(Stream<Key> some) {
        keys.removeAll(some.toList());
    }

    private Optional<Key> find(Bytes bytes) {
        return keys.stream().filter(key -> key.bytes.equals(bytes)).findFirst();
    }

    private Stream<Key> good() {
        return keys.stream().filter(key -> !key.exposed);
    }

    private Stream<Key> accepted() {
        return keys.stream().filter(key -> key.isAccepted(mixed));
    }

    private long settlingNanos() {
        return SETTLING_EXCHANGES * cluster.exchangeNanos();
    }

    private final class Key {

        final Bytes bytes;
        final Set<Long> authorities = new LinkedHashSet<>();
        long until = KeyGreeting.NO_END;
        long madeAt = loop.nanoTime();
        boolean exposed;
        long exposedAt;

        /** Whether this node has had a good key at some time since this one was exposed. */
        boolean replaced;

        long replacedAt;

        /** Whether it was already retired when this node learned it. */
        boolean neverAccepted;

        Key(Bytes bytes) {
            this.bytes = bytes;
        }

        long age() {
            return loop.nanoTime() - madeAt;
        }

        boolean isSettled() {
            return age() >= settlingNanos();
        }

        boolean isAccepted(boolean byOlderRelease) {
            // Those members choose their key only once in each exchange.
            long nanos = byOlderRelease ? settlingNanos() + 2 * cluster.exchangeNanos() : 2 * TAKEOVER_NANOS;
            return !neverAccepted && (!replaced || loop.nanoTime() - replacedAt < nanos);
        }

        void expose() {
            if (!exposed) {
                exposeAnew();
            }
        }

        void exposeAnew() {
            exposed = true;
            exposedAt = loop.nanoTime();
            replaced = false;
            authorities.clear();
        }

        void merge(Entry entry, @Nullable Access teller) {
            madeAt = Math.min(madeAt, loop.nanoTime() - entry.ageMillis() * MILLISECOND);
            until = Math.min(until, entry.until());
            if (entry.state() != State.GOOD) {
                expose();
            } else if (!exposed) {
                authorities.addAll(entry.authorities());
                heldBy(teller);
            }
        }

        /** What only this node knows is passed on soon, because it may stop at any time. */
        void heldBy(@Nullable Access holder) {
            if (holder != null && !exposed) {
                long end = holder.until().getEpochSecond();
                news |= end < until
                        && holder.until().isBefore(loop.calendarTime().plus(LIFE));
                news |= authorities.add(holder.authority()) && authorities.size() > 1;
                until = Math.min(until, end);
            }
        }

        Entry entry() {
            State state = !exposed ? State.GOOD : isAccepted(mixed) ? State.EXPOSED : State.RETIRED;
            return new Entry(bytes, state, age() / MILLISECOND, until, List.copyOf(authorities));
        }
    }
}
