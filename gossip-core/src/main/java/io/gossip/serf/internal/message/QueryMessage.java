package io.gossip.serf.internal.message;

import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.Message;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A question to all or some nodes (3.5).
 *
 * @param time query clock
 * @param id random, 32 bits
 * @param ip IP address of the sender; 4 or 16 bytes if valid
 * @param port port of the sender, 0 to 65535
 * @param sourceNode name of the sender; empty if unknown
 * @param filters select the nodes that should answer; empty for all nodes
 * @param flags {@link #ACK}, {@link #NO_BROADCAST} and {@link #spreadOver}
 * @param relayFactor how many other nodes should also forward each response, 0 to 255
 * @param timeoutNanos how long the sender waits for responses
 * @param name the query's name
 * @param payload the query's data, possibly empty
 */
public record QueryMessage(
        long time,
        long id,
        Bytes ip,
        int port,
        String sourceNode,
        List<Bytes> filters,
        long flags,
        int relayFactor,
        long timeoutNanos,
        String name,
        Bytes payload)
        implements SerfMessage {

    static final int TYPE = 4;

    private static final int TIME = 0;
    private static final int ID = 1;
    private static final int IP = 2;
    private static final int PORT = 3;
    private static final int SOURCE_NODE = 4;
    private static final int FILTERS = 5;
    private static final int FLAGS = 6;
    private static final int RELAY_FACTOR = 7;
    private static final int TIMEOUT = 8;
    private static final int NAME = 9;
    private static final int PAYLOAD = 10;
    private static final FieldNames FIELDS = FieldNames.inDeclarationOrder(
            "LTime",
            "ID",
            "Addr",
            "Port",
            "SourceNode",
            "Filters",
            "Flags",
            "RelayFactor",
            "Timeout",
            "Name",
            "Payload");

    /** Flag: receivers should acknowledge the query. */
    public static final long ACK = 1;

    /** Flag: receivers must not forward the query. */
    public static final long NO_BROADCAST = 2;

    /** The upper half of the flags holds the milliseconds of {@link #spreadOver}. */
    private static final int SPREAD_SHIFT = 16;

    public QueryMessage {
        filters = List.copyOf(filters);
    }

    public boolean wantsAck() {
        return (flags & ACK) != 0;
    }

    public boolean mayBePassedOn() {
        return (flags & NO_BROADCAST) == 0;
    }

    /** The flags that ask receivers to handle the query at a random moment of so many milliseconds. Go nodes ignore them. */
    public static long spreadOver(long millis) {
        return Math.min(millis, 0xFFFF) << SPREAD_SHIFT;
    }

    /** For how long a receiver may put the query off. Handlers keep at least two thirds of the timeout. */
    public long spreadNanos() {
        return Math.min(TimeUnit.MILLISECONDS.toNanos(flags >>> SPREAD_SHIFT), timeoutNanos / 3);
    }

    /** This query with the timeout that is left after some time. */
    public QueryMessage after(long nanos) {
        return new QueryMessage(
                time, id, ip, port, sourceNode, filters, flags, relayFactor, timeoutNanos - nanos, name, payload);
    }

    @Override
    public void write(WireOutput out) {
        MsgpackWriter writer = SerfMessage.begin(out, TYPE, 11);
        writer.field(FIELDS, IP).writeBytesOrNil(ip);
        writer.writeKey(FIELDS, FILTERS);
        if (filters.isEmpty()) {
            writer.writeNil();
        } else {
            writer.writeArrayHeader(filters.size());
            filters.forEach(writer::writeBytes);
        }
        writer.field(FIELDS, FLAGS).writeUnsigned(flags);
        writer.field(FIELDS, ID).writeUnsigned(id);
        writer.field(FIELDS, TIME).writeUnsigned(time);
        writer.field(FIELDS, NAME).writeString(name);
        writer.field(FIELDS, PAYLOAD).writeBytesOrNil(payload);
        writer.field(FIELDS, PORT).writeUnsigned(port);
        writer.field(FIELDS, RELAY_FACTOR).writeUnsigned(relayFactor);
        writer.field(FIELDS, SOURCE_NODE).writeString(sourceNode);
        writer.field(FIELDS, TIMEOUT).writeSigned(timeoutNanos);
    }

    static QueryMessage read(MsgpackReader reader, int limit) throws WireException {
        long time = 0;
        long id = 0;
        Bytes ip = Bytes.EMPTY;
        int port = 0;
        String sourceNode = "";
        List<Bytes> filters = List.of();
        long flags = 0;
        int relayFactor = 0;
        long timeoutNanos = 0;
        String name = "";
        Bytes payload = Bytes.EMPTY;
        StructFields fields = reader.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case TIME -> time = SerfMessage.readTime(reader);
                case ID -> id = reader.readUnsigned(Message.MAX_UINT32);
                case IP -> ip = reader.readBytes(limit);
                case PORT -> port = (int) reader.readUnsigned(Address.MAX_PORT);
                case SOURCE_NODE -> sourceNode = reader.readString(SerfMessage.MAX_NAME);
                case FILTERS -> filters = readFilters(reader, limit);
                case FLAGS -> flags = reader.readUnsigned(Message.MAX_UINT32);
                case RELAY_FACTOR -> relayFactor = (int) reader.readUnsigned(0xFF);
                case TIMEOUT -> timeoutNanos = reader.readSigned();
                case NAME -> name = reader.readString(limit);
                default -> payload = reader.readBytes(limit);
            }
        }
        return new QueryMessage(
                time, id, ip, port, sourceNode, filters, flags, relayFactor, timeoutNanos, name, payload);
    }

    private static List<Bytes> readFilters(MsgpackReader reader, int limit) throws WireException {
        int count = reader.readArrayHeader();
        List<Bytes> filters = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            filters.add(reader.readBytes(limit));
        }
        return filters;
    }
}
