package io.gossip.serf.internal.message;

import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;

/**
 * Announces that a node leaves, or declares it gone (3.3).
 *
 * @param time member clock
 * @param node the node that leaves; not necessarily the sender
 * @param prune whether to remove it from the member list at once
 */
public record LeaveIntent(long time, String node, boolean prune) implements SerfMessage {

    public static final int TYPE = 0;

    private static final FieldNames FIELDS = FieldNames.inDeclarationOrder("LTime", "Node", "Prune");
    private static final int TIME = 0;
    private static final int NODE = 1;
    private static final int PRUNE = 2;

    @Override
    public void write(WireOutput out) {
        MsgpackWriter writer = SerfMessage.begin(out, TYPE, 3);
        writer.field(FIELDS, TIME).writeUnsigned(time);
        writer.field(FIELDS, NODE).writeString(node);
        writer.field(FIELDS, PRUNE).writeBoolean(prune);
    }

    static LeaveIntent read(MsgpackReader reader) throws WireException {
        long time = 0;
        String node = "";
        boolean prune = false;
        StructFields fields = reader.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case TIME -> time = SerfMessage.readTime(reader);
                case NODE -> node = reader.readString(SerfMessage.MAX_NAME);
                default -> prune = reader.readBoolean();
            }
        }
        return new LeaveIntent(time, node, prune);
    }
}
