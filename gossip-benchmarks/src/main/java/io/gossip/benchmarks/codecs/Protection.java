package io.gossip.benchmarks.codecs;

import io.gossip.CertifiedNames;
import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipMemberlist;
import io.gossip.benchmarks.common.Median;
import io.gossip.memberlist.CompositeDelegate;
import io.gossip.memberlist.Memberlist;
import io.gossip.memberlist.NodeDelegate;
import io.gossip.runtime.netty.NettyEventLoops;
import io.gossip.testing.Authority;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.Compressor;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.Message.PushPullNode;
import io.gossip.wire.MsgpackCodec;
import io.gossip.wire.StreamFraming;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import org.bouncycastle.util.encoders.Hex;

/**
 * What a shared key, certificates and QUIC cost, on real sockets. Prints the rows of a table. It counts all bytes on
 * loopback, so it needs a Linux network namespace of its own. {@code Protection [rounds]}
 */
public final class Protection {

    private static final Authority AUTHORITY = new Authority("cluster");
    private static final Bytes KEY =
            Bytes.of(Hex.decode("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"));
    private static final int PACKET_BYTES = 300;
    private static final int PACKETS = 30_000;
    private static final int STREAMS = 100;
    private static final int FINGERPRINT_BYTES = 16;

    /** The ways to protect a cluster. */
    private enum Way {
        NOTHING("no protection"),
        KEY("a shared key"),
        CERTIFICATES("certificates"),
        NAMES("certificates with `verified` names"),
        QUIC("certificates with QUIC");

        private final String text;

        Way(String text) {
            this.text = text;
        }

        GossipBuilder apply(GossipBuilder builder, String node) {
            return switch (this) {
                case NOTHING -> builder;
                case KEY -> builder.encryptionKey(Protection.KEY.toArray());
                case CERTIFICATES -> builder.credentials(AUTHORITY.issue(node).credentials());
                case QUIC -> CERTIFICATES.apply(builder, node).quic(true);
                case NAMES ->
                    builder.credentials(AUTHORITY.issue(node).credentials()).certifiedNames(CertifiedNames.VERIFIED);
            };
        }
    }

    /** The keys of certificates. */
    private enum KeyType {
        EC(256, 64),
        RSA(2_048, 256);

        private final int bits;
        private final int signatureBytes;

        KeyType(int bits, int signatureBytes) {
            this.bits = bits;
            this.signatureBytes = signatureBytes;
        }
    }

    private Protection() {}

    /**
     * Measures all ways in turns, several times.
     *
     * @param args number of rounds
     * @throws Exception if a node does not start
     */
    public static void main(String[] args) throws Exception {
        int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 3;
        List<Cluster> clusters = new ArrayList<>();
        for (Way way : Way.values()) {
            clusters.add(new Cluster(way));
        }
        for (int round = 0; round <= rounds; round++) {
            for (Cluster cluster : clusters) {
                cluster.measureMessages();
            }
        }
        System.out.println("| | packet | stream | state of 10, 100, 1,000 members |");
        clusters.forEach(Cluster::print);
        System.out.printf(
                Locale.ROOT,
                "State of 1,000 members with verified names and RSA keys: %,d B%n",
                stateBytes(Way.NAMES, KeyType.RSA, 1_000));
        System.exit(0);
    }

    /** The nodes that are protected in one way, on one thread, and their results. */
    private static final class Cluster {

        private final Way way;
        private final NettyEventLoops loops = new NettyEventLoops("protection", 1);
        private final Executor events = Executors.newSingleThreadExecutor();
        private final List<Cost> packets = new ArrayList<>();
        private final List<Cost> streams = new ArrayList<>();
        private final Semaphore arrived = new Semaphore(0);

        /** The time until one message has arrived, and the bytes of all IP packets that it causes. */
        private record Cost(double micros, double bytes) {}

        Cluster(Way way) {
            this.way = way;
        }

        void measureMessages() throws Exception {
            CompositeDelegate delegate = CompositeDelegate.none().withNode(new NodeDelegate() {
                @Override
                public void messageReceived(Bytes payload) {
                    arrived.release();
                }
            });
            byte[] content = new byte[PACKET_BYTES];
            new SecureRandom().nextBytes(content);
            try (GossipMemberlist first = node("sender").startMemberlist(delegate);
                    GossipMemberlist second = node("receiver").startMemberlist(delegate)) {
                Memberlist sender = first.memberlist();
                Address to = second.memberlist().self().address();
                sender.join(List.of(to.toString())).join();
                Thread.sleep(2_000); // the gossip about the join ends
                streams.add(cost(
                        STREAMS,
                        () -> sender.sendReliable(to, Bytes.of(content)).join()));
                packets.add(cost(
                        PACKETS,
                        () -> sender.sendBestEffort(to, Bytes.of(content)).join()));
            }
        }

        private Cost cost(int times, Runnable send) throws Exception {
            long bytes = loopbackBytes();
            long began = System.nanoTime();
            for (int i = 0; i < times; i++) {
                send.run();
                arrived.acquire();
            }
            return new Cost((System.nanoTime() - began) / 1e3 / times, (double) (loopbackBytes() - bytes) / times);
        }

        private GossipBuilder node(String name) {
            return way.apply(
                    Gossip.builder()
                            .name(name)
                            .bind("127.0.0.1", 0)
                            .eventLoops(loops)
                            .eventExecutor(events),
                    name);
        }

        void print() {
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %.0f µs, %.0f B | %.2f ms, %,.0f B | %,d, %,d, %,d B |%n",
                    way.text,
                    median(packets, Cost::micros),
                    median(packets, Cost::bytes),
                    median(streams, Cost::micros) / 1e3,
                    median(streams, Cost::bytes),
                    stateBytes(way, KeyType.EC, 10),
                    stateBytes(way, KeyType.EC, 100),
                    stateBytes(way, KeyType.EC, 1_000));
        }
    }

    private static long loopbackBytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/net/dev")).stream()
                .map(line -> line.strip().split("[: ]+", -1))
                .filter(words -> words[0].equals("lo"))
                .mapToLong(words -> Long.parseLong(words[1]))
                .sum();
    }

    private static int stateBytes(Way way, KeyType type, int members) {
        PushPull state = States.of(members);
        UnaryOperator<PushPullNode> proven = node -> new PushPullNode(
                node.name(),
                node.address(),
                node.meta(),
                node.incarnation(),
                node.state(),
                node.versions(),
                proof(type));
        PushPull sent = way == Way.NAMES
                ? new PushPull(
                        state.join(),
                        state.nodes().stream().map(proven).toList(),
                        state.userState(),
                        0,
                        List.of(),
                        Bytes.EMPTY,
                        ownChain(type))
                : state;
        FramingConfig config = framing(way == Way.KEY);
        StreamFraming framing = new StreamFraming(config, new MsgpackCodec(config.limits()), new SecureRandom());
        return framing.sealResponse(
                        sent,
                        config.compressors().stream().map(Compressor::name).toList())
                .remaining();
    }

    /** The short form, as long as a real one and as hard to compress. Each member has a certificate of its own. */
    private static Bytes proof(KeyType type) {
        byte[] proof = new byte[1 + FINGERPRINT_BYTES + type.signatureBytes];
        new SecureRandom().nextBytes(proof);
        proof[0] = (byte) 0xFF;
        return Bytes.of(proof);
    }

    /** What the sender adds to its state. */
    private static Bytes ownChain(KeyType type) {
        try {
            byte[] certificate = AUTHORITY
                    .issue("billing", type.name(), type.bits)
                    .certificate()
                    .getEncoded();
            return Bytes.of(ByteBuffer.allocate(Short.BYTES + certificate.length)
                    .putShort((short) certificate.length)
                    .put(certificate)
                    .flip());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException(e);
        }
    }

    private static FramingConfig framing(boolean encrypted) {
        Keyring keyring = new Keyring();
        if (encrypted) {
            keyring.add(KEY);
        }
        return FramingConfig.plain().withKeyring(keyring).withCompressors(List.of(Compressor.named("deflate")));
    }

    /** Leaves out the first result, which warms up. */
    private static <T> double median(List<T> results, ToDoubleFunction<T> figure) {
        return Median.of(results.stream().skip(1).mapToDouble(figure));
    }
}
