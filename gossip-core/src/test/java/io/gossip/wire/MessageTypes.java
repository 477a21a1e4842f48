package io.gossip.wire;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** One sample of each type of {@link Message}. They are made by reflection, so tests cover a new type as soon as it exists. */
public final class MessageTypes {

    private static final Map<Class<?>, Object> VALUES = Map.ofEntries(
            Map.entry(long.class, 1L),
            Map.entry(int.class, 0),
            Map.entry(boolean.class, true),
            Map.entry(String.class, "a"),
            Map.entry(List.class, List.of()),
            Map.entry(Bytes.class, WireSamples.ascii("data")),
            Map.entry(Address.class, WireSamples.NODE_A),
            Map.entry(Versions.class, WireSamples.VERSIONS));

    private MessageTypes() {}

    static Stream<Message> all() {
        return Stream.of(Message.class.getPermittedSubclasses()).map(MessageTypes::sample);
    }

    /** The messages that packets may carry. */
    public static Stream<Message> inPackets() {
        return all().filter(message -> canWrite(WireSamples::packet, message));
    }

    static Stream<Message> onStreams() {
        return all().filter(message -> canWrite(WireSamples::stream, message));
    }

    /** The messages that may open a stream. */
    public static Stream<Message> requests() {
        return all().filter(MsgpackCodec::isRequest);
    }

    private static boolean canWrite(Function<Message, Bytes> writer, Message message) {
        try {
            return !writer.apply(message).isEmpty();
        } catch (IllegalArgumentException notAllowed) {
            return false;
        }
    }

    private static Message sample(Class<?> type) {
        Class<?>[] components = Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        Object[] values = Stream.of(components)
                .map(component -> Objects.requireNonNull(VALUES.get(component), "no sample value of " + component))
                .toArray();
        try {
            return (Message) type.getConstructor(components).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create a sample of " + type, e);
        }
    }
}
