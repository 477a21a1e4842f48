package io.gossip.transport.netty;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;

/**
 * Tells apart the packets that arrive at one UDP port: those of memberlist, those of QUIC connections that this node
 * has opened, and those of connections that it accepts (protocol reference, section 6.10). Needs no QUIC library.
 *
 * <p>QUIC packets of unknown connections are dropped silently, because every restarted node receives some.
 */
final class QuicPackets {

    /** The length of the connection IDs that this node chooses. */
    static final int ID_BYTES = 12;

    /** A handshake starts with a packet of at least this size (RFC 9000, section 14.1). */
    static final int MIN_BYTES = 1_200;

    private static final int FIXED_BIT = 0x40;
    private static final int LONG_HEADER = 0x80;
    private static final int TYPE_BITS = 0xF0;
    private static final int VERSION = 1;
    private static final int ID_IN_SHORT_HEADER = 1;
    private static final int ID_IN_LONG_HEADER = 6;

    /** Starts a label, and is the only first byte of memberlist that has QUIC's fixed bit. */
    private static final int LABEL = 244;

    /** Starts the IDs of connections that this node opens. All others are random. */
    private static final int CLIENT_MARK = 0x474F5353;

    private QuicPackets() {}

    static boolean isQuic(ByteBuf packet) {
        if (packet.readableBytes() < ID_IN_LONG_HEADER + ID_BYTES) {
            return false;
        }
        int first = firstByte(packet);
        if ((first & FIXED_BIT) == 0 || first == LABEL) {
            return false;
        }
        if ((first & LONG_HEADER) == 0) {
            return true;
        }
        return packet.getInt(packet.readerIndex() + 1) == VERSION
                && (!isInitial(packet) || isForClient(packet) || packet.readableBytes() >= MIN_BYTES);
    }

    static boolean startsHandshake(ByteBuf packet) {
        return isQuic(packet) && isInitial(packet) && !isForClient(packet);
    }

    /** Whether a QUIC packet is of the type that starts a handshake. */
    private static boolean isInitial(ByteBuf packet) {
        return (firstByte(packet) & TYPE_BITS) == (LONG_HEADER | FIXED_BIT);
    }

    /** Whether a QUIC packet belongs to a connection that this node has opened. */
    static boolean isForClient(ByteBuf packet) {
        int id = (firstByte(packet) & LONG_HEADER) == 0 ? ID_IN_SHORT_HEADER : ID_IN_LONG_HEADER;
        return packet.getInt(packet.readerIndex() + id) == CLIENT_MARK;
    }

    /** The ID for a connection that this node opens. */
    static byte[] clientId(long random) {
        return ByteBuffer.allocate(ID_BYTES).putInt(CLIENT_MARK).putLong(random).array();
    }

    private static int firstByte(ByteBuf packet) {
        return packet.getUnsignedByte(packet.readerIndex());
    }
}
