package io.gossip.wire;

import io.gossip.wire.WireException.Reason;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/**
 * The outermost layer: the name of the cluster. It prevents clusters whose nodes can reach each other from merging by
 * mistake (protocol reference, sections 5.2 and 6.2).
 *
 * <pre>f4 | length (1 byte, 1 to 255) | label</pre>
 */
final class LabelLayer {

    static final int TYPE = 244;

    /** Returned by {@link #accept(ByteBuffer)} if the header is incomplete. */
    static final int INCOMPLETE = -1;

    private static final int HEADER_BYTES = 2;

    private final byte[] label;
    private final byte[][] accepted;
    private final String ownLabels;
    private final boolean takenOffElsewhere;

    LabelLayer(FramingConfig config) {
        this.accepted = config.labelBytes();
        this.label = accepted[0];
        this.ownLabels = config.labels().stream().map(LabelLayer::quoted).collect(Collectors.joining(" and accepts "));
        this.takenOffElsewhere = config.skipInboundLabelCheck();
    }

    /** Number of bytes that the label adds. */
    int overhead() {
        return label.length == 0 ? 0 : HEADER_BYTES + label.length;
    }

    void write(WireOutput out) {
        if (label.length > 0) {
            out.put(TYPE);
            out.put(label.length);
            out.put(label, 0, label.length);
        }
    }

    /**
     * Checks the label at the start of a packet or stream. Returns the length of its header, which may be 0, or
     * {@link #INCOMPLETE}.
     */
    int accept(ByteBuffer in) throws WireException {
        int start = in.position();
        if (!in.hasRemaining()) {
            return INCOMPLETE;
        }
        if ((in.get(start) & 0xFF) != TYPE) {
            if (!takenOffElsewhere && !isAccepted(in, start, 0)) {
                throw mismatch("no label", "");
            }
            return 0;
        }
        if (in.remaining() < HEADER_BYTES) {
            return INCOMPLETE;
        }
        int length = in.get(start + 1) & 0xFF;
        if (length == 0) {
            throw new WireException(Reason.LABEL, "a label of length zero");
        }
        if (in.remaining() < HEADER_BYTES + length) {
            return INCOMPLETE;
        }
        if (takenOffElsewhere) {
            throw new WireException(Reason.LABEL, "a label, although skipInboundLabelCheck is set");
        }
        if (!isAccepted(in, start + HEADER_BYTES, length)) {
            throw mismatch(
                    "the label of another cluster",
                    StandardCharsets.UTF_8
                            .decode(in.slice(start + HEADER_BYTES, length))
                            .toString());
        }
        return HEADER_BYTES + length;
    }

    /** The sender's label comes last, because the log escapes the message and cuts off its end if it is too long. */
    private WireException mismatch(String problem, String sent) {
        return new WireException(
                Reason.LABEL, problem + ": this node has " + ownLabels + ", the sender has " + quoted(sent));
    }

    private static String quoted(String label) {
        return label.isEmpty() ? "none" : "'" + label + "'";
    }

    private boolean isAccepted(ByteBuffer in, int start, int length) {
        for (byte[] each : accepted) {
            if (each.length == length && (length == 0 || in.slice(start, length).equals(ByteBuffer.wrap(each)))) {
                return true;
            }
        }
        return false;
    }
}
