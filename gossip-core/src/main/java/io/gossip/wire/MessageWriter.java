package io.gossip.wire;

import org.jspecify.annotations.Nullable;

/**
 * Writes the fields of {@link Message}s with exactly the same bytes as Go: no source fields if they are empty, and empty
 * metadata and payloads as {@code nil} (protocol reference, sections 3.1 and 4).
 */
final class MessageWriter {

    private final WireOutput out;
    private final MsgpackWriter msgpack;

    MessageWriter(WireOutput out) {
        this.out = out;
        this.msgpack = new MsgpackWriter(out);
    }

    void type(int type) {
        out.put(type);
    }

    /** Starts a struct with this number of fields. */
    void struct(int fields) {
        msgpack.writeMapHeader(fields);
    }

    /** Appends bytes that are not MessagePack. */
    void raw(Bytes bytes) {
        out.put(bytes);
    }

    void proof(FieldNames names, int field, Bytes proof) {
        if (!proof.isEmpty()) {
            bytes(names, field, proof);
        }
    }

    void versions(FieldNames names, int field, Versions versions) {
        msgpack.field(names, field).writeRawHeader(Versions.LENGTH);
        out.put(versions.protocolMin());
        out.put(versions.protocolMax());
        out.put(versions.protocolCurrent());
        out.put(versions.delegateMin());
        out.put(versions.delegateMax());
        out.put(versions.delegateCurrent());
    }

    static int sourceFields(@Nullable Address source, String sourceNode) {
        int address = source == null ? 0 : source.port() == 0 ? 1 : 2;
        return address + (sourceNode.isEmpty() ? 0 : 1);
    }

    void sourceAddr(FieldNames names, int field, @Nullable Address source) {
        if (source != null) {
            bytes(names, field, source.ip());
        }
    }

    void sourcePort(FieldNames names, int field, @Nullable Address source) {
        if (source != null && source.port() != 0) {
            unsigned(names, field, source.port());
        }
    }

    void sourceNode(FieldNames names, int field, String sourceNode) {
        if (!sourceNode.isEmpty()) {
            string(names, field, sourceNode);
        }
    }

    void string(FieldNames names, int field, String value) {
        msgpack.field(names, field).writeString(value);
    }

    void unsigned(FieldNames names, int field, long value) {
        msgpack.field(names, field).writeUnsigned(value);
    }

    void signed(FieldNames names, int field, long value) {
        msgpack.field(names, field).writeSigned(value);
    }

    void bool(FieldNames names, int field, boolean value) {
        msgpack.field(names, field).writeBoolean(value);
    }

    void bytes(FieldNames names, int field, Bytes value) {
        msgpack.field(names, field).writeBytes(value);
    }

    void bytesOrNil(FieldNames names, int field, Bytes value) {
        msgpack.field(names, field).writeBytesOrNil(value);
    }
}
