package io.gossip.memberlist.internal.swim;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistNode;
import io.gossip.memberlist.internal.delegate.DelegateInvoker;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.proof.Proofs;
import io.gossip.runtime.ConfigurationException;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;

/**
 * The metadata of this node: at most {@value MemberlistNode#META_LIMIT} bytes, and no more than gossip can carry next
 * to the name. With longer metadata the node could not refute a suspicion.
 */
public final class OwnMeta {

    private final MemberlistConfig config;
    private final Address address;
    private final DelegateInvoker invoker;
    private final PacketSender sender;
    private final Proofs proofs;

    public OwnMeta(
            MemberlistConfig config, Address address, DelegateInvoker invoker, PacketSender sender, Proofs proofs) {
        this.config = config;
        this.address = address;
        this.invoker = invoker;
        this.sender = sender;
        this.proofs = proofs;
    }

    /**
     * Reads the metadata before the node starts.
     *
     * @throws ConfigurationException if it is too long, or packets are too small for it and the name
     */
    public Bytes first() {
        Bytes meta = ask();
        int proofBytes = announcement(0).proof().length();
        if (proofBytes > Message.Alive.MAX_PROOF_BYTES) {
            throw new ConfigurationException(
                    "credentials",
                    "a certificate and a signature of " + proofBytes + " bytes",
                    "at most " + Message.Alive.MAX_PROOF_BYTES + " bytes with a codec that carries no chains");
        }
        int missing = missingRoom(meta.length());
        if (missing > 0) {
            int packetSize = config.gossip().packetSize();
            throw new ConfigurationException(
                    "packetSize",
                    packetSize,
                    "at least " + (packetSize + missing) + " to carry the name of this node and its meta of "
                            + meta.length() + " bytes" + proofNote());
        }
        return meta;
    }

    /**
     * Reads the metadata for an update.
     *
     * @throws ConfigurationException if it is longer than {@link #longest()}
     */
    public Bytes next() {
        Bytes meta = ask();
        if (meta.length() > longest()) {
            throw new ConfigurationException(
                    "meta",
                    meta.length() + " bytes",
                    "at most " + longest() + " bytes, to fit into packets of "
                            + config.gossip().packetSize() + " bytes" + proofNote());
        }
        return meta;
    }

    /** Maximum size of the metadata in bytes. */
    public int longest() {
        return Math.max(0, MemberlistNode.META_LIMIT - missingRoom(MemberlistNode.META_LIMIT));
    }

    private Bytes ask() {
        Bytes meta = invoker.meta();
        if (meta.length() > MemberlistNode.META_LIMIT) {
            throw new ConfigurationException(
                    "meta", meta.length() + " bytes", "at most " + MemberlistNode.META_LIMIT + " bytes");
        }
        return meta;
    }

    /** How many bytes a packet lacks for this node's longest alive message with this much metadata. */
    private int missingRoom(int metaBytes) {
        return sender.missingRoom(announcement(metaBytes));
    }

    private String proofNote() {
        int bytes = announcement(0).proof().length();
        return bytes == 0 ? "" : ", beside the " + bytes + " bytes that prove them with its certificate";
    }

    private Message.Alive announcement(int metaBytes) {
        return proofs.longest(new Message.Alive(
                Message.MAX_UINT32, config.name(), address, Bytes.of(new byte[metaBytes]), config.versions()));
    }
}
