package io.gossip.serf.internal.message;

import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireOutput;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state that serf nodes exchange in a push/pull, in addition to that of memberlist (serf protocol reference, section 3.9).
 *
 * @param memberTime member clock
 * @param statusTimes Lamport time of the newest intent of every known member, including those that are gone
 * @param leftMembers names of members that have left
 * @param eventTime event clock
 * @param events user events of recent Lamport times
 * @param queryTime query clock
 * @param origin where the sender comes from; null from Go's nodes and earlier releases
 */
public record PushPullState(
        long memberTime,
        Map<String, Long> statusTimes,
        List<String> leftMembers,
        long eventTime,
        List<Events> events,
        long queryTime,
        @Nullable Origin origin) {

    private static final int TYPE = 2;

    private static final int MEMBER_TIME = 0;
    private static final int STATUS_TIMES = 1;
    private static final int LEFT_MEMBERS = 2;
    private static final int EVENT_TIME = 3;
    private static final int EVENTS = 4;
    private static final int QUERY_TIME = 5;
    private static final int ORIGIN = 6;
    private static final FieldNames STATE_FIELDS = FieldNames.inDeclarationOrder(
            "LTime", "StatusLTimes", "LeftMembers", "EventLTime", "Events", "QueryLTime", "Origin");

    private static final int SLOT_TIME = 0;
    private static final int SLOT_EVENTS = 1;
    private static final FieldNames SLOT_FIELDS = FieldNames.inDeclarationOrder("LTime", "Events");

    private static final int NAME = 0;
    private static final int PAYLOAD = 1;
    private static final FieldNames EVENT_FIELDS = FieldNames.inDeclarationOrder("Name", "Payload");

    private static final int CLUSTER = 0;
    private static final int NODE = 1;
    private static final int ADDRESS = 2;
    private static final int SECONDS = 3;
    private static final FieldNames ORIGIN_FIELDS = FieldNames.inDeclarationOrder("Cluster", "Node", "Addr", "Seconds");

    /**
     * What {@code MergeDetector} needs to know about the sender.
     *
     * @param cluster number of its cluster
     * @param node its name
     * @param address its address as text, since two clusters may use the same names
     * @param seconds since it first met another node
     */
    public record Origin(long cluster, String node, String address, long seconds) {}

    /**
     * The user events of one Lamport time.
     *
     * @param time event clock
     * @param events the events
     */
    public record Events(long time, List<Event> events) {}

    /**
     * The fields of a user event that distinguish it from others of the same time.
     *
     * @param name the event's name
     * @param payload the event's data, possibly empty
     */
    public record Event(String name, Bytes payload) {

        /** Length of name and payload in bytes. */
        public int length() {
            return name.getBytes(StandardCharsets.UTF_8).length + payload.length();
        }
    }

    /** Encodes a push/pull state, including its type byte. */
    public Bytes encode() {
        WireOutput out = new WireOutput(1024);
        out.put(TYPE);
        MsgpackWriter writer = new MsgpackWriter(out);
        writer.writeMapHeader(origin == null ? 6 : 7);
        writer.field(STATE_FIELDS, EVENT_TIME).writeUnsigned(eventTime);
        writer.field(STATE_FIELDS, EVENTS).writeArrayHeader(events.size());
        events.forEach(slot -> writeEvents(slot, writer));
        writer.field(STATE_FIELDS, MEMBER_TIME).writeUnsigned(memberTime);
        writer.field(STATE_FIELDS, LEFT_MEMBERS).writeArrayHeader(leftMembers.size());
        leftMembers.forEach(writer::writeString);
        if (origin != null) {
            writer.writeKey(STATE_FIELDS, ORIGIN);
            writeOrigin(origin, writer);
        }
        writer.field(STATE_FIELDS, QUERY_TIME).writeUnsigned(queryTime);
        writer.field(STATE_FIELDS, STATUS_TIMES).writeMapHeader(statusTimes.size());
        statusTimes.forEach((name, time) -> {
            writer.writeString(name);
            writer.writeUnsigned(time);
        });
        return out.toBytes();
    }

    /**
     * Reads a push/pull state.
     *
     * @throws WireException if it has another type or a malformed body
     */
    public static PushPullState decode(Bytes state) throws WireException {
        if (state.isEmpty() || state.at(0) != TYPE) {
            throw new WireException(Reason.UNKNOWN_TYPE, "the state in the push/pull does not come from a serf node");
        }
        MsgpackReader reader = new MsgpackReader(state.asBuffer().position(1));
        long memberTime = 0;
        Map<String, Long> statusTimes = Map.of();
        List<String> leftMembers = List.of();
        long eventTime = 0;
        List<Events> events = List.of();
        long queryTime = 0;
        Origin origin = null;
        StructFields fields = reader.readStruct(STATE_FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case MEMBER_TIME -> memberTime = SerfMessage.readTime(reader);
                case STATUS_TIMES -> statusTimes = readStatusTimes(reader);
                case LEFT_MEMBERS -> leftMembers = readNames(reader);
                case EVENT_TIME -> eventTime = SerfMessage.readTime(reader);
                case EVENTS -> events = readEventSlots(reader, state.length());
                case ORIGIN -> origin = readOrigin(reader);
                default -> queryTime = SerfMessage.readTime(reader);
            }
        }
        return new PushPullState(memberTime, statusTimes, leftMembers, eventTime, events, queryTime, origin);
    }

    private static void writeOrigin(Origin origin, MsgpackWriter writer) {
        writer.writeMapHeader(4);
        writer.field(ORIGIN_FIELDS, ADDRESS).writeString(origin.address());
        writer.field(ORIGIN_FIELDS, CLUSTER).writeUnsigned(origin.cluster());
        writer.field(ORIGIN_FIELDS, NODE).writeString(origin.node());
        writer.field(ORIGIN_FIELDS, SECONDS).writeUnsigned(origin.seconds());
    }

    private static Origin readOrigin(MsgpackReader reader) throws WireException {
        long cluster = 0;
        String node = "";
        String address = "";
        long seconds = 0;
        StructFields fields = reader.readStruct(ORIGIN_FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case CLUSTER -> cluster = SerfMessage.readTime(reader);
                case NODE -> node = reader.readString(SerfMessage.MAX_NAME);
                case ADDRESS -> address = reader.readString(SerfMessage.MAX_NAME);
                default -> seconds = SerfMessage.readTime(reader);
            }
        }
        return new Origin(cluster, node, address, seconds);
    }

    private static Map<String, Long> readStatusTimes(MsgpackReader reader) throws WireException {
        int count = reader.readMapHeader();
        Map<String, Long> times = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            String name = reader.readString(SerfMessage.MAX_NAME);
            times.put(name, SerfMessage.readTime(reader));
        }
        return times;
    }

    private static List<String> readNames(MsgpackReader reader) throws WireException {
        int count = reader.readArrayHeader();
        List<String> names = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            names.add(reader.readString(SerfMessage.MAX_NAME));
        }
        return names;
    }

    private static void writeEvents(Events slot, MsgpackWriter writer) {
        writer.writeMapHeader(2);
        writer.field(SLOT_FIELDS, SLOT_EVENTS).writeArrayHeader(slot.events().size());
        for (Event event : slot.events()) {
            writer.writeMapHeader(2);
            writer.field(EVENT_FIELDS, NAME).writeString(event.name());
            writer.field(EVENT_FIELDS, PAYLOAD).writeBytesOrNil(event.payload());
        }
        writer.field(SLOT_FIELDS, SLOT_TIME).writeUnsigned(slot.time());
    }

    /** Go sends every slot of its ring, and most of them are empty. */
    private static List<Events> readEventSlots(MsgpackReader reader, int limit) throws WireException {
        int count = reader.readArrayHeader();
        List<Events> slots = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (!reader.tryReadNil()) {
                slots.add(readEvents(reader, limit));
            }
        }
        return slots;
    }

    private static Events readEvents(MsgpackReader reader, int limit) throws WireException {
        long time = 0;
        List<Event> events = List.of();
        StructFields fields = reader.readStruct(SLOT_FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            if (field == SLOT_TIME) {
                time = SerfMessage.readTime(reader);
            } else {
                int count = reader.readArrayHeader();
                events = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    events.add(readEvent(reader, limit));
                }
            }
        }
        return new Events(time, events);
    }

    private static Event readEvent(MsgpackReader reader, int limit) throws WireException {
        String name = "";
        Bytes payload = Bytes.EMPTY;
        StructFields fields = reader.readStruct(EVENT_FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            if (field == NAME) {
                name = reader.readString(limit);
            } else {
                payload = reader.readBytes(limit);
            }
        }
        return new Event(name, payload);
    }
}
