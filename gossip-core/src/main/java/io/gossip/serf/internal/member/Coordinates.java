package io.gossip.serf.internal.member;

import io.gossip.coordinate.Coordinate;
import io.gossip.coordinate.Vivaldi;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.PingDelegate;
import io.gossip.runtime.LogLimiter;
import io.gossip.wire.Bytes;
import io.gossip.wire.FieldNames;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.StructFields;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireOutput;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The network coordinates of the members. Each node adds its own to its acks, and moves it whenever a member answers a probe (serf protocol
 * reference, sections 9.5 and 9.6).
 */
public final class Coordinates implements PingDelegate {

    private static final Logger log = LoggerFactory.getLogger(Coordinates.class);

    private static final int VERSION = 1;
    private static final int POINT = 0;
    private static final int ERROR = 1;
    private static final int ADJUSTMENT = 2;
    private static final int HEIGHT = 3;
    private static final FieldNames FIELDS = FieldNames.inDeclarationOrder("Vec", "Error", "Adjustment", "Height");

    private final String selfName;
    private final Members members;
    private final Vivaldi vivaldi;
    private final LogLimiter limiter;
    private final MemberlistMetrics metrics;
    private final Consumer<String> answered;

    /** By member; read from any thread. */
    private final Map<String, Coordinate> known = new ConcurrentHashMap<>();

    /**
     * Starts at the origin.
     *
     * @param answered receives the name of each member that has answered a probe
     */
    public Coordinates(
            String selfName,
            Members members,
            RandomGenerator random,
            LogLimiter limiter,
            MemberlistMetrics metrics,
            Consumer<String> answered) {
        this.selfName = selfName;
        this.members = members;
        this.vivaldi = new Vivaldi(random);
        this.limiter = limiter;
        this.metrics = metrics;
        this.answered = answered;
        known.put(selfName, vivaldi.own());
    }

    /** The last coordinate of a member; null if it has not sent any. May be called from any thread. */
    public @Nullable Coordinate of(String member) {
        return known.get(member);
    }

    @Override
    public Bytes ackPayload() {
        return encode(vivaldi.own());
    }

    @Override
    public void completed(Node node, Duration roundTrip, Bytes payload) {
        answered.accept(node.name());
        if (payload.isEmpty()) {
            return; // the node does not use coordinates
        }
        try {
            Coordinate other = decode(payload);
            Coordinate before = vivaldi.own();
            if (vivaldi.measured(node.name(), other, roundTrip.toNanos())) {
                known.put(node.name(), other);
                known.put(selfName, vivaldi.own());
                forgetRemovedMembers();
                metrics.coordinateMoved(before.distanceTo(vivaldi.own()).toNanos());
            } else {
                metrics.coordinateRejected();
            }
        } catch (WireException | IllegalArgumentException malformed) {
            metrics.coordinateRejected();
            limiter.warn(
                    log,
                    "coordinate",
                    node.name(),
                    "Ignored the coordinate of {}: {}",
                    node.name(),
                    malformed.getMessage());
        }
    }

    private void forgetRemovedMembers() {
        if (known.size() > members.size()) {
            known.keySet().removeIf(name -> {
                boolean removed = members.get(name) == null;
                if (removed) {
                    vivaldi.forget(name);
                }
                return removed;
            });
        }
    }

    static Bytes encode(Coordinate coordinate) {
        WireOutput out = new WireOutput(130);
        out.put(VERSION);
        MsgpackWriter writer = new MsgpackWriter(out);
        writer.writeMapHeader(4);
        writer.field(FIELDS, ADJUSTMENT).writeDouble(coordinate.adjustment());
        writer.field(FIELDS, ERROR).writeDouble(coordinate.error());
        writer.field(FIELDS, HEIGHT).writeDouble(coordinate.height());
        writer.field(FIELDS, POINT).writeArrayHeader(Coordinate.DIMENSIONS);
        for (double value : coordinate.point()) {
            writer.writeDouble(value);
        }
        return out.toBytes();
    }

    static Coordinate decode(Bytes payload) throws WireException {
        if (payload.at(0) != VERSION) {
            throw new WireException(Reason.MALFORMED, "unknown version " + payload.at(0));
        }
        ByteBuffer body = payload.asBuffer().position(1);
        MsgpackReader reader = new MsgpackReader(body);
        double[] point = new double[0];
        double error = 0;
        double adjustment = 0;
        double height = 0;
        StructFields fields = reader.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case POINT -> {
                    point = new double[reader.readArrayHeader()];
                    for (int i = 0; i < point.length; i++) {
                        point[i] = reader.readDouble();
                    }
                }
                case ERROR -> error = reader.readDouble();
                case ADJUSTMENT -> adjustment = reader.readDouble();
                default -> height = reader.readDouble();
            }
        }
        return Coordinate.of(point, error, adjustment, height);
    }
}
