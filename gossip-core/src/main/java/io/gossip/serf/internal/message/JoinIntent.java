package io.gossip.serf.internal.message;

import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;

/**
 * Announces that a node has joined, or refutes that it leaves (3.2).
 *
 * @param time member clock
 * @param node the node that joins
 */
public record JoinIntent(long time, String node) implements SerfMessage {

    static final int TYPE = 1;

    private static final FieldNames FIELDS = FieldNames.inDeclarationOrder("LTime", "Node");
    private static final int TIME = 0;
    private static final int NODE = 1;

    @Override
    public void write(WireOutput out) {
        MsgpackWriter writer = SerfMessage.begin(out, TYPE, 2);
        writer.field(FIELDS, TIME).writeUnsigned(time);
        writer.field(FIELDS, NODE).writeString(node);
    }

    static JoinIntent read(MsgpackReader reader) throws WireException {
        long time = 0;
        String node = "";
        StructFields fields = reader.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            if (field == TIME) {
                time = SerfMessage.readTime(reader);
            } else {
                node = reader.readString(SerfMessage.MAX_NAME);
            }
        }
        return new JoinIntent(time, node);
    }
}
