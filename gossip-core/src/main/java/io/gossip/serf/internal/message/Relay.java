package io.gossip.serf.internal.message;

import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;
import java.nio.ByteBuffer;

/**
 * A message to be forwarded to another node unchanged (3.8).
 *
 * @param ip IP address of that node; 4 or 16 bytes if valid
 * @param port its port, 0 to 65535
 * @param node its name
 * @param message the message to forward
 */
public record Relay(Bytes ip, int port, String node, Bytes message) implements SerfMessage {

    static final int TYPE = 9;

    private static final int ADDRESS = 0;
    private static final int NODE = 1;
    private static final FieldNames FIELDS = FieldNames.inDeclarationOrder("DestAddr", "DestName");

    private static final int IP = 0;
    private static final int PORT = 1;
    private static final int ZONE = 2;
    private static final FieldNames ADDRESS_FIELDS = FieldNames.inDeclarationOrder("IP", "Port", "Zone");

    @Override
    public void write(WireOutput out) {
        MsgpackWriter writer = SerfMessage.begin(out, TYPE, 2);
        writer.field(FIELDS, ADDRESS).writeMapHeader(3);
        writer.field(ADDRESS_FIELDS, IP).writeBytesOrNil(ip);
        writer.field(ADDRESS_FIELDS, PORT).writeSigned(port);
        writer.field(ADDRESS_FIELDS, ZONE).writeString("");
        writer.field(FIELDS, NODE).writeString(node);
        out.put(message);
    }

    static Relay read(MsgpackReader reader, ByteBuffer buffer) throws WireException {
        Bytes ip = Bytes.EMPTY;
        int port = 0;
        String node = "";
        StructFields fields = reader.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            if (field == NODE) {
                node = reader.readString(SerfMessage.MAX_NAME);
                continue;
            }
            StructFields address = reader.readStruct(ADDRESS_FIELDS);
            for (int part = address.next(); part != StructFields.END; part = address.next()) {
                switch (part) {
                    case IP -> ip = reader.readBytes(SerfMessage.MAX_NAME);
                    case PORT -> port = (int) reader.readUnsigned(Address.MAX_PORT);
                    default -> reader.skipValue();
                }
            }
        }
        return new Relay(ip, port, node, Bytes.of(buffer));
    }
}
