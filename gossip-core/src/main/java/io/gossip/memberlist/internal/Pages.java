package io.gossip.memberlist.internal;

import io.gossip.internal.ChainedProofs;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.function.Consumer;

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
         * @return false for Go nodes and older nodes
         */
        boolean isKeptBy(String member);
    }

    /**
     * A page to fetch.
     *
     * @param fingerprint names the page
     * @param owner the member that refers to it
     * @param then receives the page, or no bytes if it was not found; may be called immediately
     */
    record Want(Bytes fingerprint, InetSocketAddress owner, Consumer<Bytes> then) {}

    /**
     * Answers the requests of other nodes from now on.
     *
     * @param store has the pages
     */
    void serve(Store store);

    /**
     * Searches for pages, for a limited time.
     *
     * @param wants the pages; one that is being searched for is not requested again
     */
    void fetch(List<Want> wants);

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
