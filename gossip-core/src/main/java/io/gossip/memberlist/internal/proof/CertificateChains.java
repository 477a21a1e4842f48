package io.gossip.memberlist.internal.proof;

import io.gossip.internal.Capability;
import io.gossip.memberlist.Identities;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.internal.content.Downloads;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.wire.Bytes;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The chains of certificates that proofs refer to: keeps them, and fetches missing ones
 * (protocol reference, section 12.6).
 *
 * <p>Having a chain says nothing about whether it is valid: {@link Identities} decides that for each announcement.
 */
public final class CertificateChains implements Downloads.User {

    /** How many chains are kept beyond one for each known node. */
    static final int MAX_SPARE = 1_024;

    /** How long a chain takes to reach all members, even if a deployment delays gossip. */
    static final Duration SPREADING = Duration.ofSeconds(30);

    private final EventLoop loop;
    private final MemberTable table;
    private final Downloads downloads;

    /** By fingerprint, the oldest first. */
    private final Map<Bytes, Bytes> kept = new LinkedHashMap<>();

    private long ownNewAt;

    public CertificateChains(
            MemberlistConfig config, EventLoop loop, MemberTable table, Supplier<StreamClient> streams) {
        this.loop = loop;
        this.table = table;
        this.ownNewAt = loop.nanoTime();
        this.downloads = new Downloads(config, loop, streams, this);
    }

    /** The chain, or no bytes if it is not here. */
    public Bytes get(Bytes fingerprint) {
        return kept.getOrDefault(fingerprint, Bytes.EMPTY);
    }

    /** Keeps a chain, at least as long as a node in the table refers to it. */
    void keep(Bytes fingerprint, Bytes chain) {
        if (kept.putIfAbsent(fingerprint, chain) == null && kept.size() > table.size() + MAX_SPARE) {
            forgetUnused();
        }
    }

    /** Notes that members may lack the chain of this node. */
    void ownIsNew() {
        ownNewAt = loop.nanoTime();
    }

    /** Whether the chain of this node has had the time to reach all members. */
    boolean hasOwnSpread() {
        return loop.nanoTime() - ownNewAt >= SPREADING.toNanos();
    }

    /** Makes room for many at once, because it reads the whole table. */
    private void forgetUnused() {
        Set<Bytes> used = new HashSet<>();
        for (MemberEntry entry : table.entries()) {
            Proof proof = Proof.read(entry.proof());
            if (proof != null) {
                used.add(proof.fingerprint());
            }
        }
        for (Iterator<Bytes> each = kept.keySet().iterator(); kept.size() > table.size() + MAX_SPARE / 2; ) {
            if (!used.contains(each.next())) {
                each.remove();
            }
        }
    }

    /** See {@link Downloads#want}. */
    void want(Bytes fingerprint, List<InetSocketAddress> sources) {
        if (!kept.containsKey(fingerprint)) {
            downloads.want(fingerprint, sources);
        }
    }

    /** See {@link Downloads#await}. */
    void await(Bytes fingerprint, Consumer<Bytes> then) {
        downloads.await(fingerprint, chain -> then.accept(chain.isEmpty() ? get(fingerprint) : chain));
    }

    /** See {@link Downloads#fetch}. */
    void fetch() {
        downloads.fetch();
    }

    /** See {@link Downloads#received}. */
    List<Bytes> received(Bytes list, int max) {
        return downloads.received(list, max);
    }

    @Override
    public @Nullable InetSocketAddress anyMember() {
        List<MemberEntry> members =
                table.selectAlive(1, entry -> entry.versions().has(Capability.FINGERPRINTS));
        return members.isEmpty() ? null : members.get(0).address().socketAddress();
    }

    /** The node that has passed an announcement on may still be fetching its chain, and the author is not to be overrun. */
    @Override
    public boolean isInAHurry() {
        return false;
    }

    @Override
    public void arrived(Bytes fingerprint, Bytes chain) {
        keep(fingerprint, chain);
    }

    /** Encodes those of the chains that are here, for a push/pull. */
    Bytes list(Bytes fingerprints) {
        return Downloads.list(fingerprints, this::get);
    }

    public void stop() {
        downloads.stop();
    }
}
