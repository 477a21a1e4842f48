package io.gossip.serf.internal.message;

import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.Message;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;

/**
 * A response to a {@link QueryMessage}, or an acknowledgement of it (3.7).
 *
 * @param time the query's time
 * @param id the query's id, 32 bits
 * @param from name of the responding node
 * @param flags {@link #ACK} or 0
 * @param payload the response's data; empty in an acknowledgement
 */
public record QueryResponse(long time, long id, String from, long flags, Bytes payload) implements SerfMessage {

    static final int TYPE = 5;

    private static final int TIME = 0;
    private static final int ID = 1;
    private static final int FROM = 2;
    private static final int FLAGS = 3;
    private static final int PAYLOAD = 4;
    private static final FieldNames FIELDS = FieldNames.inDeclarationOrder("LTime", "ID", "From", "Flags", "Payload");

    /** Flag: this only acknowledges the query. */
    static final long ACK = 1;

    public boolean isAck() {
        return (flags & ACK) != 0;
    }

    public static QueryResponse ack(QueryMessage query, String from) {
        return new QueryResponse(query.time(), query.id(), from, ACK, Bytes.EMPTY);
    }

    @Override
    public void write(WireOutput out) {
        MsgpackWriter writer = SerfMessage.begin(out, TYPE, 5);
        writer.field(FIELDS, FLAGS).writeUnsigned(flags);
        writer.field(FIELDS, FROM).writeString(from);
        writer.field(FIELDS, ID).writeUnsigned(id);
        writer.field(FIELDS, TIME).writeUnsigned(time);
        writer.field(FIELDS, PAYLOAD).writeBytesOrNil(payload);
    }

    static QueryResponse read(MsgpackReader reader, int limit) throws WireException {
        long time = 0;
        long id = 0;
        String from = "";
        long flags = 0;
        Bytes payload = Bytes.EMPTY;
        StructFields fields = reader.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case TIME -> time = SerfMessage.readTime(reader);
                case ID -> id = reader.readUnsigned(Message.MAX_UINT32);
                case FROM -> from = reader.readString(SerfMessage.MAX_NAME);
                case FLAGS -> flags = reader.readUnsigned(Message.MAX_UINT32);
                default -> payload = reader.readBytes(limit);
            }
        }
        return new QueryResponse(time, id, from, flags, payload);
    }
}
