package io.gossip.wire;

import io.gossip.wire.WireException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Reads and checks the field values of {@link Message}s, within {@link WireLimits} (protocol reference, section 4).
 *
 * <p>Stricter than Go where a message could only do harm (section 18.4): rejects invalid addresses and nodes
 * without a name.
 */
final class MessageReader {

    /** Maximum number of version bytes; those after the sixth currently have no meaning. */
    private static final int MAX_VERSION_BYTES = 64;

    /** The length of an IPv6 address. */
    static final int MAX_ADDRESS_BYTES = 16;

    private final WireLimits limits;

    /** The versions decoded last, as bytes and as numbers: nearly all nodes of a cluster have the same. */
    private Bytes versionBytes = Bytes.EMPTY;

    private Versions versions = new Versions(0, 0, 0, 0, 0, 0);

    MessageReader(WireLimits limits) {
        this.limits = limits;
    }

    WireLimits limits() {
        return limits;
    }

    String name(MsgpackReader in) throws WireException {
        return in.readString(limits.nameBytes());
    }

    String named(String node) throws WireException {
        if (node.isEmpty()) {
            throw new WireException(Reason.MALFORMED, "a message about a node without a name");
        }
        return node;
    }

    long uint32(MsgpackReader in) throws WireException {
        return in.readUnsigned(Message.MAX_UINT32);
    }

    int port(MsgpackReader in) throws WireException {
        return (int) in.readUnsigned(Address.MAX_PORT);
    }

    int count(MsgpackReader in, int max, String what) throws WireException {
        long count = in.readSigned();
        if (count < 0) {
            throw new WireException(Reason.MALFORMED, "a negative number of " + what);
        }
        if (count > max) {
            throw new WireException(Reason.TOO_LARGE, count + " " + what + ", but only " + max + " are allowed");
        }
        return (int) count;
    }

    Bytes ip(MsgpackReader in) throws WireException {
        return in.readBytes(MAX_ADDRESS_BYTES);
    }

    Address address(Bytes ip, int port) throws WireException {
        if (!Address.isValidIp(ip)) {
            throw new WireException(Reason.MALFORMED, "an address of " + ip.length() + " bytes");
        }
        return Address.of(ip, port);
    }

    /** Go answers to the source of the packet unless both source fields are set. */
    @Nullable
    Address source(Bytes ip, int port) throws WireException {
        return ip.isEmpty() || port == 0 ? null : address(ip, port);
    }

    Bytes versionBytes(MsgpackReader in) throws WireException {
        return in.readBytes(MAX_VERSION_BYTES, versionBytes);
    }

    @Nullable
    Bytes versionBytesUnlessLonger(MsgpackReader in) throws WireException {
        return bytesUnlessLonger(in, MAX_VERSION_BYTES, versionBytes);
    }

    /** Skips a value that is too long and returns null. */
    @Nullable
    Bytes bytesUnlessLonger(MsgpackReader in, int max) throws WireException {
        return bytesUnlessLonger(in, max, Bytes.EMPTY);
    }

    private static @Nullable Bytes bytesUnlessLonger(MsgpackReader in, int max, Bytes expected) throws WireException {
        int start = in.position();
        try {
            return in.readBytes(max, expected);
        } catch (WireException notRead) {
            if (notRead.reason() != Reason.TOO_LARGE) {
                throw notRead;
            }
            in.position(start);
            in.skipValue(StructFields.MAX_SKIPPED_VALUES);
            return null;
        }
    }

    Versions versions(Bytes bytes) {
        if (!bytes.equals(versionBytes)) {
            versionBytes = bytes;
            versions = new Versions(
                    bytes.at(0) & 0xFF,
                    bytes.at(1) & 0xFF,
                    bytes.at(2) & 0xFF,
                    bytes.at(3) & 0xFF,
                    bytes.at(4) & 0xFF,
                    bytes.at(5) & 0xFF);
        }
        return versions;
    }
}
