package io.gossip.benchmarks.codecs;

import io.gossip.wire.Compressor;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.MsgpackCodec;
import io.gossip.wire.PacketFraming;
import io.gossip.wire.StreamFraming;
import io.gossip.wire.WireLimits;
import io.gossip.wire.WireOutput;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.security.spec.AlgorithmParameterSpec;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.zip.CRC32;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * What compressions, ciphers and checksums cost: size and processor time, the shortest of many tries. The time for a state
 * includes encoding and decoding its messages. {@code Codecs [seconds per figure]}
 */
public final class Codecs {

    private static final List<Compressor> COMPRESSORS = List.of(
            Compressor.named("deflate"),
            Compressor.named("zstd"),
            new Lz4Compressor(),
            new SnappyCompressor(),
            new BrotliCompressor());

    private static final FramingConfig PLAIN = FramingConfig.plain();
    private static final int PACKET_BYTES = 1400;
    private static final int BATCH_NANOS = 2_000_000;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final double seconds;

    private Codecs(double seconds) {
        this.seconds = seconds;
    }

    /**
     * Prints a table for states, one for packets, and one for ciphers and checksums.
     *
     * @param args seconds per figure, by default 1
     * @throws Exception if a library fails
     */
    public static void main(String[] args) throws Exception {
        Codecs codecs = new Codecs(args.length > 0 ? Double.parseDouble(args[0]) : 1);
        codecs.states();
        codecs.packets();
        codecs.ciphersAndChecksums();
    }

    private void states() throws Exception {
        for (int members : new int[] {10, 100, 1000}) {
            System.out.printf("%n| state of %d members | bytes | µs to write | µs to read |%n", members);
            PushPull state = States.of(members);
            row("off", framing(PLAIN.withCompression(false)), state, List.of());
            row("LZW", framing(PLAIN), state, List.of());
            for (Compressor compressor : COMPRESSORS) {
                row(
                        compressor.name(),
                        framing(PLAIN.withCompressors(List.of(compressor))),
                        state,
                        List.of(compressor.name()));
            }
        }
    }

    private void row(String name, StreamFraming framing, PushPull state, List<String> readable) throws Exception {
        ByteBuffer bytes = framing.sealResponse(state, readable);
        print(
                name,
                bytes.remaining(),
                micros(() -> framing.sealResponse(state, readable)),
                micros(() -> framing.responseReader().read(bytes.duplicate())));
    }

    /** A packet is compressed only if that makes it smaller. */
    private void packets() throws Exception {
        WireOutput content = new WireOutput(PACKET_BYTES);
        new MsgpackCodec(WireLimits.DEFAULTS).encodeStream(States.of(7), content);
        content.truncate(PACKET_BYTES);
        System.out.printf("%n| packet of %d bytes | bytes | µs to write |%n", PACKET_BYTES);
        PacketFraming lzw = new PacketFraming(PLAIN, new MsgpackCodec(WireLimits.DEFAULTS), new SplittableRandom(1));
        print("LZW", lzw.seal(content.view(), false).remaining(), micros(() -> lzw.seal(content.view(), false)));
        byte[] packet = content.toBytes().toArray();
        for (Compressor compressor : COMPRESSORS) {
            print(compressor.name(), compress(compressor, packet), micros(() -> compress(compressor, packet)));
        }
    }

    private static int compress(Compressor compressor, byte[] content) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(content.length);
        try (OutputStream out = compressor.compress(bytes)) {
            out.write(content);
        }
        return bytes.size();
    }

    private void ciphersAndChecksums() throws Exception {
        byte[] packet = new byte[PACKET_BYTES];
        new SplittableRandom(1).nextBytes(packet);
        System.out.printf("%n| packet of %d bytes | µs |%n", PACKET_BYTES);
        print("AES-256-GCM", cipher("AES/GCM/NoPadding", "AES", nonce -> new GCMParameterSpec(128, nonce), packet));
        print("ChaCha20-Poly1305", cipher("ChaCha20-Poly1305", "ChaCha20", IvParameterSpec::new, packet));
        CRC32 crc = new CRC32();
        print("CRC-32", micros(() -> {
            crc.reset();
            crc.update(packet);
            return crc.getValue();
        }));
        for (Checksum checksum : Checksum.values()) {
            print(checksum.name(), micros(() -> checksum.of(packet)));
        }
    }

    private double cipher(
            String algorithm, String keyType, Function<byte[], AlgorithmParameterSpec> parameters, byte[] packet)
            throws Exception {
        Cipher cipher = Cipher.getInstance(algorithm);
        SecretKeySpec key = new SecretKeySpec(new byte[32], keyType);
        SplittableRandom nonces = new SplittableRandom(1);
        return micros(() -> {
            byte[] nonce = new byte[12];
            nonces.nextBytes(nonce);
            cipher.init(Cipher.ENCRYPT_MODE, key, parameters.apply(nonce));
            return cipher.doFinal(packet);
        });
    }

    private static StreamFraming framing(FramingConfig config) {
        return new StreamFraming(config, new MsgpackCodec(WireLimits.DEFAULTS), new SplittableRandom(1));
    }

    /** The processor time of one call in the fastest batch. */
    private double micros(Callable<?> task) throws Exception {
        long end = System.nanoTime() + (long) (seconds * 1e9);
        double best = Double.MAX_VALUE;
        int batch = 1;
        int results = 0;
        while (System.nanoTime() < end) {
            long start = THREADS.getCurrentThreadCpuTime();
            for (int i = 0; i < batch; i++) {
                results += task.call().hashCode() & 1;
            }
            long nanos = THREADS.getCurrentThreadCpuTime() - start;
            best = Math.min(best, nanos / 1e3 / batch);
            if (nanos < BATCH_NANOS) {
                batch *= 2;
            }
        }
        return results < 0 ? 0 : best;
    }

    private static void print(String name, double micros) {
        System.out.printf(Locale.ROOT, "| %s | %.2f |%n", name, micros);
    }

    private static void print(String name, int bytes, double... micros) {
        System.out.printf(Locale.ROOT, "| %s | %,d |", name, bytes);
        for (double time : micros) {
            System.out.printf(Locale.ROOT, " %,.0f |", time);
        }
        System.out.println();
    }
}
