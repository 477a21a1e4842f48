package io.gossip.wire;

import static io.gossip.wire.WireSamples.KEY;
import static io.gossip.wire.WireSamples.ascii;
import static io.gossip.wire.WireSamples.assertRejected;
import static io.gossip.wire.WireSamples.codec;
import static io.gossip.wire.WireSamples.config;
import static io.gossip.wire.WireSamples.hex;
import static io.gossip.wire.WireSamples.keyring;
import static io.gossip.wire.WireSamples.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.wire.Message.PushPull;
import io.gossip.wire.WireException.Reason;
import java.io.FilterInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers use a compressor only if the request lists it. */
class CompressorTest {

    private static final FramingConfig GO = config("", true, new Keyring());
    private static final PushPull STATE = new PushPull(
            false,
            IntStream.range(0, 100).mapToObj(number -> node("node-" + number)).toList(),
            Bytes.EMPTY,
            0);

    @ParameterizedTest
    @ValueSource(strings = {"deflate", "zstd"})
    void answersInACompressionThatTheRequestLists(String name) throws WireException {
        for (FramingConfig layers : List.of(GO, config("blue", true, keyring(KEY)))) {
            StreamFraming framing = framing(layers, name);
            Message request = framing.requestReader().read(framing.sealRequest(STATE));
            assertThat(((PushPull) request).readable()).containsExactly(name);
            ByteBuffer answer = framing.sealResponse(STATE, List.of("unknown", name));
            assertThat(answer.remaining())
                    .isLessThan(framing.sealResponse(STATE).remaining() / 2);
            assertThat(framing.responseReader().read(answer)).isEqualTo(STATE);
        }
    }

    @Test
    void usesTheCompressionThatTheOtherNodePrefers() {
        StreamFraming framing = framing(GO, "deflate", "zstd");
        assertThat(framing.sealResponse(STATE, List.of("zstd", "deflate")))
                .isEqualTo(framing(GO, "zstd").sealResponse(STATE, List.of("zstd")));
    }

    @Test
    void answersAsGoDoesIfTheRequestListsNothingItKnows() {
        StreamFraming go = framing(GO);
        StreamFraming framing = framing(GO, "deflate", "zstd");
        assertThat(framing.sealResponse(STATE)).isEqualTo(go.sealResponse(STATE));
        assertThat(framing.sealResponse(STATE, List.of("lz4"))).isEqualTo(go.sealResponse(STATE));
        assertThat(framing.sealRequest(new Message.Ping(1, "b", null, "a")))
                .isEqualTo(go.sealRequest(new Message.Ping(1, "b", null, "a")));
    }

    @Test
    void compressesNothingIfCompressionIsOff() {
        StreamFraming framing = framing(GO.withCompression(false), "deflate");
        assertThat(framing.sealResponse(STATE, List.of("deflate")).get(0)).isEqualTo((byte) Message.PushPull.TYPE);
    }

    /** Nodes cannot make this one run a decompressor that it has not asked for. */
    @Test
    void refusesCompressorsInRequestsAndUnknownOnesInAnswers() {
        ByteBuffer compressed = framing(GO, "zstd").sealResponse(STATE, List.of("zstd"));
        assertRejected(
                Reason.COMPRESSION, () -> framing(GO, "zstd").requestReader().read(compressed.duplicate()));
        assertRejected(
                Reason.COMPRESSION,
                () -> framing(GO, "deflate").responseReader().read(compressed.duplicate()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deflate", "zstd"})
    void stopsDecompressingAtTheLimit(String name) {
        int limit = WireLimits.DEFAULTS.streamDecompressedBytes();
        WireOutput bomb = new WireOutput(0);
        new CompressionLayer().compress(ByteBuffer.allocate(limit + 1), Compressor.named(name), bomb);
        assertThat(bomb.length()).isLessThan(limit / 100);
        assertRejected(
                Reason.TOO_LARGE, () -> framing(GO, name).responseReader().read(bomb.view()));
    }

    /** Without content, with nil, with other bytes, and with the end missing. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0982a4416c676fccffa44e616d65a7%s",
                "0983a4416c676fccffa3427566c0a44e616d65a7%s",
                "0983a4416c676fccffa3427566a3ffffffa44e616d65a7%s",
                "0983a4416c676fccffa3427566a24b4ca44e616d65a7%s"
            })
    void refusesInvalidContent(String answer) {
        Bytes bytes = hex(answer.formatted(hex(ascii("deflate"))));
        assertRejected(
                Reason.COMPRESSION,
                () -> framing(GO, "deflate").responseReader().read(bytes.asBuffer()));
    }

    @Test
    void survivesWhateverADecompressorThrows() {
        Compressor broken = new Compressor() {
            @Override
            public String name() {
                return "broken";
            }

            @Override
            public OutputStream compress(OutputStream out) {
                return out;
            }

            @Override
            public InputStream decompress(InputStream in) {
                return new FilterInputStream(in) {
                    @Override
                    public int read(byte[] bytes, int offset, int length) {
                        throw new IllegalStateException("thrown on purpose");
                    }
                };
            }
        };
        StreamFraming framing =
                new StreamFraming(GO.withCompressors(List.of(broken)), codec(), new SplittableRandom(1));
        assertRejected(
                Reason.COMPRESSION,
                () -> framing.responseReader().read(framing.sealResponse(STATE, List.of("broken"))));
    }

    @Test
    void refusesNamesThatCannotBeListed() {
        assertThatThrownBy(() -> Compressor.named("lz4")).hasMessage("'lz4'");
        for (String name : List.of("", "two words", "Upper", "x".repeat(32))) {
            assertThatThrownBy(() -> GO.withCompressors(List.of(new Named(name))))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("lower-case letters");
        }
        assertThatThrownBy(() -> GO.withCompressors(IntStream.range(0, 9)
                        .<Compressor>mapToObj(number -> new Named("a-name-of-thirty-characters-" + number))
                        .toList()))
                .hasMessageContaining("255 characters");
    }

    private record Named(String name) implements Compressor {

        @Override
        public OutputStream compress(OutputStream out) {
            return out;
        }

        @Override
        public InputStream decompress(InputStream in) {
            return in;
        }
    }

    private static StreamFraming framing(FramingConfig config, String... compressors) {
        List<Compressor> all =
                List.of(compressors).stream().map(Compressor::named).toList();
        return new StreamFraming(config.withCompressors(all), codec(), new SplittableRandom(1));
    }
}
