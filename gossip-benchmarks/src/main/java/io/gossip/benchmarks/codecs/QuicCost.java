package io.gossip.benchmarks.codecs;

import io.gossip.Credentials;
import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.runtime.netty.NettyEventLoops;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.MemberStatus;
import io.gossip.testing.Authority;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What QUIC costs one idle node, beside UDP and TCP with the same certificates. Both clusters run at the same time: the
 * peers in this JVM, and each measured node in one of its own. Needs Linux. {@code QuicCost peers seconds-to-settle}
 */
public final class QuicCost {

    private static final int MINUTES = 3;

    private QuicCost() {}

    /**
     * Prints a row for each transport.
     *
     * @param args the number of peers, and how many seconds to wait for connections before the measurement
     * @throws Exception if a node does not start
     */
    public static void main(String[] args) throws Exception {
        Authority.Identity identity = new Authority("cluster").issue("node");
        Credentials credentials = identity.credentials();
        Path file = Files.createTempFile("gossip", ".p12");
        identity.save(file);
        NettyEventLoops loops = new NettyEventLoops("peers", 2);
        Executor events = Executors.newSingleThreadExecutor();
        List<ProcessBuilder> measured = new ArrayList<>();
        for (boolean quic : new boolean[] {false, true}) {
            List<String> seed = List.of();
            for (int i = 0; i < Integer.parseInt(args[0]); i++) {
                GossipNode peer = node("peer" + i, credentials, quic)
                        .eventLoops(loops)
                        .eventExecutor(events)
                        .start();
                peer.serf().join(seed).join();
                seed = List.of(peer.advertisedAddress().toString());
                Thread.sleep(100);
            }
            measured.add(new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xms64m",
                            "-Xmx64m",
                            "-XX:+AlwaysPreTouch",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Measured.class.getName(),
                            file.toString(),
                            String.valueOf(quic),
                            seed.get(0),
                            args[1])
                    .inheritIO());
        }
        System.out.println("| | live peers | declared dead | connections | heap | resident | CPU in each minute |");
        for (Process process : List.of(measured.get(0).start(), measured.get(1).start())) {
            process.waitFor();
        }
        Files.delete(file);
        System.exit(0);
    }

    private static GossipBuilder node(String name, Credentials credentials, boolean quic) {
        return Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .credentials(credentials)
                .quic(quic);
    }

    /** The processor time of this JVM. */
    static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    /** The node that is measured. */
    public static final class Measured implements MemberlistMetrics {

        private volatile int connections;

        private Measured() {}

        @Override
        public void quicConnectionsCounted(int open) {
            connections = open;
        }

        /**
         * Joins, waits and prints a row.
         *
         * @param args the file of the certificate, whether to use QUIC, the seed, and the seconds to wait
         * @throws Exception if the node does not start
         */
        public static void main(String[] args) throws Exception {
            boolean quic = Boolean.parseBoolean(args[1]);
            Measured metrics = new Measured();
            AtomicInteger failures = new AtomicInteger();
            GossipNode node = node(
                            "measured",
                            Authority.Identity.load(Path.of(args[0])).credentials(),
                            quic)
                    .seeds(args[2])
                    .metrics(metrics)
                    .onEvent(event -> {
                        if (event instanceof MemberEvent change && change.type() == MemberEvent.Type.FAILED) {
                            failures.incrementAndGet();
                        }
                    })
                    .start();
            Thread.sleep(1_000 * Long.parseLong(args[3]));
            List<Long> millis = new ArrayList<>();
            for (int minute = 0; minute < MINUTES; minute++) {
                Duration before = cpu();
                Thread.sleep(60_000);
                millis.add(cpu().minus(before).toMillis());
            }
            System.gc();
            System.out.println(String.format(
                    Locale.ROOT,
                    "| %s | %d | %d | %d | %.1f MB | %.0f MB | %s ms |",
                    quic ? "QUIC" : "UDP and TCP",
                    node.serf().members().stream()
                                    .filter(member -> member.status() == MemberStatus.ALIVE)
                                    .count()
                            - 1,
                    failures.get(),
                    metrics.connections,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6,
                    residentBytes() / 1e6,
                    millis));
        }

        private static long residentBytes() throws IOException {
            return Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> 1_024 * Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        }
    }
}
