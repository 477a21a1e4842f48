package io.gossip.serf.internal.message;

import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;

/**
 * An application event for all nodes (3.4).
 *
 * @param time event clock
 * @param name the event's name
 * @param payload the event's data, possibly empty
 * @param coalesce whether receivers may keep only the newest of several events with this name
 */
public record UserEventMessage(long time, String name, Bytes payload, boolean coalesce) implements SerfMessage {

    public static final int TYPE = 3;

    private static final int TIME = 0;
    private static final int NAME = 1;
    private static final int PAYLOAD = 2;
    private static final int COALESCE = 3;
    private static final FieldNames FIELDS = FieldNames.inDeclarationOrder("LTime", "Name", "Payload", "CC");

    /** Bytes of an encoded event at the latest Lamport time. */
    public static int longest(String name, Bytes payload) {
        int lengthOfPayload = payload.length() + 2;
        return new UserEventMessage(-1, name, Bytes.EMPTY, false).encode().length() + lengthOfPayload;
    }

    @Override
    public void write(WireOutput out) {
        MsgpackWriter writer = SerfMessage.begin(out, TYPE, 4);
        writer.field(FIELDS, COALESCE).writeBoolean(coalesce);
        writer.field(FIELDS, TIME).writeUnsigned(time);
        writer.field(FIELDS, NAME).writeString(name);
        writer.field(FIELDS, PAYLOAD).writeBytesOrNil(payload);
    }

    static UserEventMessage read(MsgpackReader reader, int limit) throws WireException {
        long time = 0;
        String name = "";
        Bytes payload = Bytes.EMPTY;
        boolean coalesce = false;
        StructFields fields = reader.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case TIME -> time = SerfMessage.readTime(reader);
                case NAME -> name = reader.readString(limit);
                case PAYLOAD -> payload = reader.readBytes(limit);
                default -> coalesce = reader.readBoolean();
            }
        }
        return new UserEventMessage(time, name, payload, coalesce);
    }
}
