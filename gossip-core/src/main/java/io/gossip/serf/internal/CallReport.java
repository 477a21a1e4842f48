package io.gossip.serf.internal;

import io.gossip.wire.Bytes;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;
import java.util.ArrayList;
import java.util.List;

/**
 * What the load balancer of a member says about its calls (serf protocol reference, section 8.13). It is for people to
 * read: any member can lie, so no routing may depend on it.
 *
 * @param application the name of the member's service, even while the member does not offer it; may be empty
 * @param ready whether the application accepts traffic
 * @param services how many services it calls; more than {@code rows} has if the packet had no room for all
 */
public record CallReport(String application, boolean ready, int services, List<Row> rows) {

    public static final int MAX_BYTES = 1_400;
    public static final int MAX_AVOIDED = 8;
    private static final int MAX_TEXT_BYTES = 300;
    private static final double THOUSANDTHS = 1_000;

    /**
     * The calls to one service.
     *
     * @param fallbackFor the service in whose place this one is called; empty if it is called for its own sake
     * @param idleSeconds how long ago the last call ended; -1 if there was none
     * @param avoided the first {@link #MAX_AVOIDED} instances that the calls avoid
     */
    public record Row(
            String service,
            boolean grpc,
            String fallbackFor,
            double callsPerSecond,
            double failuresPerSecond,
            long idleSeconds,
            List<Avoidance> avoided) {

        /** Whether calls fail, avoid an instance or go to a fallback. */
        public boolean hasTrouble() {
            return failuresPerSecond > 0 || !avoided.isEmpty() || (!fallbackFor.isEmpty() && callsPerSecond > 0);
        }
    }

    /** An instance that calls have avoided for so many seconds. */
    public record Avoidance(String address, String reason, long seconds) {}

    public boolean isPartial() {
        return rows.size() < services;
    }

    /** This report with as many of its first rows as fit into so many bytes. */
    public CallReport within(int bytes) {
        WireOutput out = header();
        int fitting = 0;
        for (Row row : rows) {
            write(row, new MsgpackWriter(out));
            if (out.length() > Math.min(bytes, MAX_BYTES)) {
                break;
            }
            fitting++;
        }
        return new CallReport(application, ready, services, rows.subList(0, fitting));
    }

    public Bytes encode() {
        WireOutput out = header();
        rows.forEach(row -> write(row, new MsgpackWriter(out)));
        return out.toBytes();
    }

    private WireOutput header() {
        WireOutput out = new WireOutput(MAX_BYTES);
        MsgpackWriter writer = new MsgpackWriter(out);
        writer.writeString(cut(application));
        writer.writeBoolean(ready);
        writer.writeUnsigned(services);
        return out;
    }

    private static void write(Row row, MsgpackWriter writer) {
        writer.writeString(cut(row.service));
        writer.writeBoolean(row.grpc);
        writer.writeString(cut(row.fallbackFor));
        writer.writeUnsigned(Math.round(row.callsPerSecond * THOUSANDTHS));
        writer.writeUnsigned(Math.round(row.failuresPerSecond * THOUSANDTHS));
        writer.writeUnsigned(row.idleSeconds + 1);
        writer.writeArrayHeader(3 * row.avoided.size());
        for (Avoidance avoided : row.avoided) {
            writer.writeString(cut(avoided.address));
            writer.writeString(cut(avoided.reason));
            writer.writeUnsigned(avoided.seconds);
        }
    }

    /** A character takes up to three bytes. */
    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), MAX_TEXT_BYTES / 3));
    }

    public static CallReport decode(Bytes payload) throws WireException {
        if (payload.length() > MAX_BYTES) {
            throw new WireException(WireException.Reason.TOO_LARGE, "it has " + payload.length() + " bytes");
        }
        MsgpackReader reader = new MsgpackReader(payload.asBuffer());
        String application = reader.readString(MAX_TEXT_BYTES);
        boolean ready = reader.readBoolean();
        int services = (int) reader.readUnsigned(Integer.MAX_VALUE);
        List<Row> rows = new ArrayList<>();
        while (reader.remaining() > 0) {
            rows.add(readRow(reader));
        }
        return new CallReport(application, ready, services, rows);
    }

    private static Row readRow(MsgpackReader reader) throws WireException {
        String service = reader.readString(MAX_TEXT_BYTES);
        boolean grpc = reader.readBoolean();
        String fallbackFor = reader.readString(MAX_TEXT_BYTES);
        long calls = reader.readUnsigned(1L << 40);
        long failures = reader.readUnsigned(calls);
        long idleSeconds = reader.readUnsigned(Integer.MAX_VALUE) - 1;
        List<Avoidance> avoided = new ArrayList<>();
        for (int left = reader.readArrayHeader() / 3; left > 0; left--) {
            avoided.add(new Avoidance(
                    reader.readString(MAX_TEXT_BYTES),
                    reader.readString(MAX_TEXT_BYTES),
                    reader.readUnsigned(Integer.MAX_VALUE)));
        }
        return new Row(service, grpc, fallbackFor, calls / THOUSANDTHS, failures / THOUSANDTHS, idleSeconds, avoided);
    }
}
