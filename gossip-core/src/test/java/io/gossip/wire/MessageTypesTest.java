package io.gossip.wire;

import static io.gossip.wire.WireSamples.codec;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fails if a type of message is missing from {@link MsgpackCodec}: Java 17 has no exhaustive switch over sealed types. */
class MessageTypesTest {

    @Test
    void everyTypeCanBeWritten() {
        assertThat(Stream.concat(MessageTypes.inPackets(), MessageTypes.onStreams()))
                .containsAll(MessageTypes.all().toList());
    }

    @Test
    void typeBytesAreUnique() throws ReflectiveOperationException {
        List<Integer> types = new ArrayList<>(List.of(
                Compound.TYPE, CompressionLayer.TYPE, ChecksumLayer.TYPE, LabelLayer.TYPE, StreamFraming.FRAME_TYPE));
        for (Class<?> type : Message.class.getPermittedSubclasses()) {
            types.add(type.getDeclaredField("TYPE").getInt(null));
        }
        assertThat(types).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("io.gossip.wire.MessageTypes#inPackets")
    void packetMessagesAreReadBack(Message message) throws WireException {
        assertThat(codec().decodePacket(WireSamples.packet(message).asBuffer())).isEqualTo(message);
    }

    @ParameterizedTest
    @MethodSource("io.gossip.wire.MessageTypes#onStreams")
    void streamMessagesAreReadBack(Message message) throws WireException {
        assertThat(codec().newStreamDecoder().decode(WireSamples.stream(message).asBuffer()))
                .isEqualTo(message);
    }

    @Test
    void streamsCarryExactlyTheRequestsAndResponses() {
        assertThat(MessageTypes.all())
                .filteredOn(message -> MsgpackCodec.isRequest(message) || MsgpackCodec.isResponse(message))
                .containsExactlyElementsOf(MessageTypes.onStreams().toList());
    }
}
