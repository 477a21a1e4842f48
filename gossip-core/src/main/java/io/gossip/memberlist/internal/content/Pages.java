package io.gossip.memberlist.internal.content;

import io.gossip.internal.ChainedProofs;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Fetches pages, which are pieces of an attachment, by their fingerprints (serf protocol reference, section 3.13). */
public final class Pages implements Downloads.User {

    /** The longest page in bytes. Pages travel like chains of certificates. */
    public static final int MAX_BYTES = ChainedProofs.MAX_CHAIN_BYTES;

    /** The length of a fingerprint. */
    public static final int FINGERPRINT_BYTES = 16;

    private final MemberTable table;
    private final Downloads downloads;
    private final BadInputReporter badInput;
    private final Predicate<String> keepsPages;

    /** {@code keepsPages} says whether the member with a name answers requests for the pages of others. */
    public Pages(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            Supplier<StreamClient> streams,
            BadInputReporter badInput,
            Predicate<String> keepsPages) {
        this.keepsPages = keepsPages;
        this.table = table;
        this.downloads = new Downloads(config, loop, streams, this);
        this.badInput = badInput;
    }

    /**
     * The name of some content.
     *
     * @param content a page or a chain of certificates
     * @return the start of its SHA-256
     */
    public static Bytes fingerprintOf(Bytes content) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(content.asBuffer());
            return Bytes.of(ByteBuffer.wrap(digest.digest(), 0, FINGERPRINT_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** See {@link Downloads#want}. */
    public void want(Bytes fingerprint, List<InetSocketAddress> sources) {
        downloads.want(fingerprint, sources);
    }

    /** See {@link Downloads#await}. Pages that {@code then} wants need no further {@link #fetch}. */
    public void await(Bytes fingerprint, Consumer<Bytes> then) {
        downloads.await(fingerprint, then);
    }

    /** See {@link Downloads#fetch}. */
    public void fetch() {
        downloads.fetch();
    }

    /** Counts a malformed page as dropped input of the member that refers to it. */
    public void rejected(InetSocketAddress owner, WireException why) {
        badInput.rejected(owner, why);
    }

    @Override
    public @Nullable InetSocketAddress anyMember() {
        List<MemberEntry> members = table.selectAlive(1, entry -> keepsPages.test(entry.name));
        return members.isEmpty() ? null : members.get(0).address().socketAddress();
    }

    /** Callers do not see an instance before its page has arrived. */
    @Override
    public boolean isInAHurry() {
        return true;
    }

    /** Pages that this node does not wait for are dropped. */
    @Override
    public void arrived(Bytes fingerprint, Bytes page) {}

    public void stop() {
        downloads.stop();
    }
}
