package io.gossip.memberlist.internal.content;

import io.gossip.internal.ChainedProofs;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Exchanges pages, which are pieces of content that are named by their fingerprint. Only used on the event loop. */
public interface Pages {

    /** The longest page in bytes. Pages travel like chains of certificates. */
    int MAX_BYTES = ChainedProofs.MAX_CHAIN_BYTES;

    /** The length of a fingerprint. */
    int FINGERPRINT_BYTES = 16;

    /** Keeps the pages of a node. */
    interface Store {

        /**
         * A page that another node asks for.
         *
         * @param fingerprint names the page
         * @return no bytes if it is not here
         */
        Bytes get(Bytes fingerprint);

        /**
         * Whether a member is known to keep the pages of others, and to answer requests for them.
         *
         * @param member the member's name
         * @return false for Go nodes, and for older nodes without an attachment
         */
        boolean isKeptBy(String member);
    }

    /**
     * Answers the requests of other nodes from now on.
     *
     * @param store has the pages
     */
    void serve(Store store);

    /**
     * Notes that a page is needed. From the next {@link #fetch} on, it is searched for during a limited time.
     *
     * @param fingerprint names the page
     * @param sources the nodes to ask first, in this order, after those of earlier calls; random members follow
     */
    void want(Bytes fingerprint, List<InetSocketAddress> sources);

    /**
     * Waits for a page.
     *
     * @param fingerprint names the page
     * @param then receives the page, or no bytes if it was not found; immediately unless it is wanted. Pages that it wants need no fetch
     */
    void await(Bytes fingerprint, Consumer<Bytes> then);

    /** Requests the pages that are wanted, over streams. */
    void fetch();

    /**
     * Chooses a member that may have any page.
     *
     * @return a random one; null if there is none
     */
    @Nullable
    InetSocketAddress anyMember();

    /**
     * Counts a malformed page as dropped input, and logs it at a limited rate.
     *
     * @param owner the member that refers to it
     * @param why the problem
     */
    void rejected(InetSocketAddress owner, WireException why);

    /**
     * The name of some content.
     *
     * @param content a page or a chain of certificates
     * @return the start of its SHA-256
     */
    static Bytes fingerprintOf(Bytes content) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(content.asBuffer());
            return Bytes.of(ByteBuffer.wrap(digest.digest(), 0, FINGERPRINT_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
