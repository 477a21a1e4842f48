package io.gossip.serf.internal.message;

import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;

/**
 * Confirms that a {@link Batch} has arrived (3.11).
 *
 * @param from name of the member that has received it
 * @param number the batch
 * @param oldest that member may have dropped events before this Lamport time
 */
public record BatchReceipt(String from, long number, long oldest) implements SerfMessage {

    static final int TYPE = 65;

    private static final int FROM = 0;
    private static final int NUMBER = 1;
    private static final FieldNames FIELDS = FieldNames.inDeclarationOrder("From", "Number", "Oldest");

    @Override
    public void write(WireOutput out) {
        MsgpackWriter writer = SerfMessage.begin(out, TYPE, 3);
        writer.field(FIELDS, FROM).writeString(from);
        writer.field(FIELDS, NUMBER).writeUnsigned(number);
        writer.field(FIELDS, 2).writeUnsigned(oldest);
    }

    static BatchReceipt read(MsgpackReader reader) throws WireException {
        String from = "";
        long number = 0;
        long oldest = 0;
        StructFields fields = reader.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case FROM -> from = reader.readString(SerfMessage.MAX_NAME);
                case NUMBER -> number = reader.readUnsigned(-1);
                default -> oldest = SerfMessage.readTime(reader);
            }
        }
        return new BatchReceipt(from, number, oldest);
    }
}
