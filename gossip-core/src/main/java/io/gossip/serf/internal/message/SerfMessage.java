package io.gossip.serf.internal.message;

import io.gossip.wire.Bytes;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireLimits;
import io.gossip.wire.WireOutput;
import java.nio.ByteBuffer;

/**
 * The messages between serf nodes, sent as memberlist user messages: a type byte and a MessagePack body (serf protocol reference, sections
 * 2.1 and 3). There is one record for each type, which also writes and reads its body.
 *
 * <p>Lamport times are unsigned 64-bit numbers.
 */
public sealed interface SerfMessage
        permits JoinIntent,
                LeaveIntent,
                UserEventMessage,
                QueryMessage,
                QueryResponse,
                Relay,
                Batch,
                BatchReceipt,
                VersionMessage {

    /** Most bytes of a node's name. */
    int MAX_NAME = WireLimits.DEFAULTS.nameBytes();

    /** Appends the type byte and the body: all fields, sorted by name, as Go does. */
    void write(WireOutput out);

    /** Encodes this message, including its type byte. */
    default Bytes encode() {
        WireOutput out = new WireOutput(128);
        write(out);
        return out.toBytes();
    }

    /**
     * Reads a message, with its fields in any order and encoding. No field may be longer than the message itself.
     *
     * @param message at least the type byte
     * @throws WireException if the type is unknown or the body is malformed
     */
    static SerfMessage decode(Bytes message) throws WireException {
        int limit = message.length();
        ByteBuffer body = message.asBuffer().position(1);
        MsgpackReader reader = new MsgpackReader(body);
        return switch (message.at(0)) {
            case LeaveIntent.TYPE -> LeaveIntent.read(reader);
            case JoinIntent.TYPE -> JoinIntent.read(reader);
            case UserEventMessage.TYPE -> UserEventMessage.read(reader, limit);
            case QueryMessage.TYPE -> QueryMessage.read(reader, limit);
            case QueryResponse.TYPE -> QueryResponse.read(reader, limit);
            case Relay.TYPE -> Relay.read(reader, body);
            case Batch.TYPE -> Batch.read(reader, limit);
            case BatchReceipt.TYPE -> BatchReceipt.read(reader);
            case VersionMessage.REQUEST, VersionMessage.ANSWER -> VersionMessage.read(message.at(0), reader, limit);
            default -> throw new WireException(Reason.UNKNOWN_TYPE, "unknown type " + (message.at(0) & 0xFF));
        };
    }

    /** Writes the type byte, and the start of a body with this many fields. */
    static MsgpackWriter begin(WireOutput out, int type, int fields) {
        out.put(type);
        MsgpackWriter writer = new MsgpackWriter(out);
        writer.writeMapHeader(fields);
        return writer;
    }

    /** Reads a Lamport time. */
    static long readTime(MsgpackReader reader) throws WireException {
        return reader.readUnsigned(-1);
    }
}
