package io.gossip.simulator;

import io.gossip.wire.Message;
import io.gossip.wire.MessageCodec;
import io.gossip.wire.MsgpackCodec;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireLimits;
import io.gossip.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Passes messages by reference, to simulate large clusters faster and in less memory: all nodes that receive a statement about a node
 * share one object.
 *
 * <p>In a packet such a message keeps its real length, so that the same number of messages fits into a packet. The number of the
 * registered object replaces the first bytes after the type. A push/pull consists only of its number, and pings and acks are encoded as
 * usual. So nodes behave as with {@link MsgpackCodec}, which a test checks, but corrupt messages are not decoded as in reality.
 */
final class ObjectCodec implements MessageCodec {

    /** The messages of one simulation. Grows with every new statement about a node. */
    static final class Registry {

        /** Many more than can be in transit at a time; push/pulls of broken streams are evicted. */
        private static final int MAX_PUSH_PULLS = 20_000;

        private final List<Message> statements = new ArrayList<>();
        private final Map<Message, Integer> numbers = new HashMap<>();
        private int nextPushPull;
        private final Map<Integer, Message> pushPulls = new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Integer, Message> eldest) {
                return size() > MAX_PUSH_PULLS;
            }
        };

        int register(Message statement) {
            return numbers.computeIfAbsent(statement, added -> {
                statements.add(added);
                return statements.size() - 1;
            });
        }

        Message statement(int number) throws WireException {
            return known(number >= 0 && number < statements.size() ? statements.get(number) : null);
        }

        int send(Message.PushPull pushPull) {
            pushPulls.put(nextPushPull, pushPull);
            return nextPushPull++;
        }

        Message receive(int number) throws WireException {
            return known(pushPulls.remove(number));
        }

        private static Message known(@Nullable Message message) throws WireException {
            if (message == null) {
                throw new WireException(Reason.MALFORMED, "no message has this number");
            }
            return message;
        }
    }

    // Type bytes (protocol reference, section 4).
    private static final int SUSPECT = 3;
    private static final int ALIVE = 4;
    private static final int DEAD = 5;
    private static final int PUSH_PULL = 6;

    private static final int NUMBER_BYTES = 4;

    private final Registry registry;
    private final MessageCodec codec;

    ObjectCodec(Registry registry, WireLimits limits) {
        this.registry = registry;
        this.codec = new MsgpackCodec(limits);
    }

    @Override
    public void encodePacket(Message message, WireOutput out) {
        int start = out.length();
        codec.encodePacket(message, out);
        if (isStatement(message)) {
            out.setInt(start + 1, registry.register(message));
        }
    }

    @Override
    public Message decodePacket(ByteBuffer in) throws WireException {
        int start = in.position();
        if (in.remaining() > NUMBER_BYTES && isStatement(in.get(start))) {
            return registry.statement(in.getInt(start + 1));
        }
        return codec.decodePacket(in);
    }

    @Override
    public void encodeStream(Message message, WireOutput out) {
        if (message instanceof Message.PushPull pushPull) {
            out.put(PUSH_PULL);
            out.putInt(registry.send(pushPull));
        } else {
            codec.encodeStream(message, out);
        }
    }

    @Override
    public StreamDecoder newStreamDecoder() {
        StreamDecoder decoder = codec.newStreamDecoder();
        return in -> {
            if (in.remaining() > NUMBER_BYTES && in.get(in.position()) == PUSH_PULL) {
                return registry.receive(in.getInt(in.position() + 1));
            }
            return decoder.decode(in);
        };
    }

    private static boolean isStatement(Message message) {
        return message instanceof Message.Alive
                || message instanceof Message.Suspect
                || message instanceof Message.Dead;
    }

    private static boolean isStatement(int type) {
        return type == ALIVE || type == SUSPECT || type == DEAD;
    }
}
