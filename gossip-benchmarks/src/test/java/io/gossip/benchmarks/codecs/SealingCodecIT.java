package io.gossip.benchmarks.codecs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.benchmarks.codecs.SealingCodec.Seal;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.MsgpackCodec;
import io.gossip.wire.WireException;
import io.gossip.wire.WireLimits;
import io.gossip.wire.WireOutput;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applications can add these checksums and this cipher. */
class SealingCodecIT {

    static Stream<Seal> examples() {
        return Stream.concat(Stream.of(Checksum.values()), Stream.of(new ChaCha20(new byte[32])));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void nodesExchangeStatesAndPackets(Seal seal) {
        GossipNode first = start("first", seal);
        GossipNode second = start("second", seal);
        try {
            List<String> seeds = List.of(first.advertisedAddress().toString());
            assertThat(second.serf().join(seeds).join().contacted()).isOne();
            assertThat(second.serf().sendEvent("deployed", Bytes.EMPTY)).succeedsWithin(Duration.ofSeconds(20));
        } finally {
            first.shutdown();
            second.shutdown();
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void everyChangedBitAfterTheTypeIsNoticed(Seal seal) {
        SealingCodec codec = new SealingCodec(new MsgpackCodec(WireLimits.DEFAULTS), seal);
        WireOutput out = new WireOutput(0);
        codec.encodePacket(new Message.Nack(7), out);
        for (int bit = Byte.SIZE; bit < out.length() * Byte.SIZE; bit++) {
            byte[] damaged = out.toBytes().toArray();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertThatThrownBy(() -> codec.decodePacket(ByteBuffer.wrap(damaged)))
                    .isInstanceOf(WireException.class);
        }
    }

    private static GossipNode start(String name, Seal seal) {
        return Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .codec(limits -> new SealingCodec(new MsgpackCodec(limits), seal))
                .start();
    }
}
