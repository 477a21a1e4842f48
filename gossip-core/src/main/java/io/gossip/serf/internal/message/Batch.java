package io.gossip.serf.internal.message;

import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;
import java.util.ArrayList;
import java.util.List;

/**
 * User events, sent by their author to one member (3.11). Go nodes do not read this message.
 *
 * @param from name of the author
 * @param number the receiver returns it in a {@link BatchReceipt}
 * @param messages encoded messages, each with its type byte
 */
public record Batch(String from, long number, List<Bytes> messages) implements SerfMessage {

    public static final int TYPE = 64;

    private static final int FROM = 0;
    private static final int MESSAGES = 1;
    private static final FieldNames FIELDS = FieldNames.inDeclarationOrder("From", "Messages", "Number");

    public Batch {
        messages = List.copyOf(messages);
    }

    /** Bytes of an encoded batch beyond its messages. */
    public static int overhead(String from) {
        return new Batch(from, -1, List.of()).encode().length() + 2;
    }

    /** Bytes that a message takes in a batch. */
    public static int length(Bytes message) {
        return message.length() + 3;
    }

    @Override
    public void write(WireOutput out) {
        MsgpackWriter writer = SerfMessage.begin(out, TYPE, 3);
        writer.field(FIELDS, FROM).writeString(from);
        writer.field(FIELDS, MESSAGES).writeArrayHeader(messages.size());
        messages.forEach(writer::writeBytes);
        writer.field(FIELDS, 2).writeUnsigned(number);
    }

    static Batch read(MsgpackReader reader, int limit) throws WireException {
        String from = "";
        long number = 0;
        List<Bytes> messages = new ArrayList<>();
        StructFields fields = reader.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case FROM -> from = reader.readString(SerfMessage.MAX_NAME);
                case MESSAGES -> {
                    for (int left = reader.readArrayHeader(); left > 0; left--) {
                        messages.add(reader.readBytes(limit));
                    }
                }
                default -> number = reader.readUnsigned(-1);
            }
        }
        return new Batch(from, number, messages);
    }
}
