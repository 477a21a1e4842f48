package io.gossip.benchmarks.codecs;

import io.gossip.Credentials;
import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.benchmarks.common.Processes;
import io.gossip.memberlist.CompositeDelegate;
import io.gossip.memberlist.Memberlist;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.runtime.netty.NettyEventLoops;
import io.gossip.testing.Authority;
import io.gossip.wire.Address;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What QUIC costs one idle node, beside UDP and TCP with the same certificates. All clusters run at the same time: each
 * measured node in a JVM of its own, and the peers in this one. Needs Linux.
 *
 * <p>The peers talk only to the measured node, which gets one ping a second as in any cluster. A small machine could not
 * also carry the 45,000 connections among 300 nodes.
 */
public final class QuicCost {

    private static final int MINUTES = 3;

    private QuicCost() {}

    /**
     * Prints a row for each size and transport.
     *
     * @param args none
     * @throws Exception if a node does not start
     */
    public static void main(String[] args) throws Exception {
        Path certificate = Files.createTempFile("gossip", ".p12");
        new Authority("cluster").issue("node").save(certificate);
        List<Process> measured = new ArrayList<>();
        for (int peers : new int[] {29, 299}) {
            measured.add(startCluster(certificate, peers, false));
            measured.add(startCluster(certificate, peers, true));
        }
        Files.delete(certificate);
        Thread.sleep(60_000);
        for (Process process : measured) {
            process.getOutputStream().close();
        }
        System.out.println("| | live peers | connections | heap | resident | CPU in each minute |");
        for (Process process : measured) {
            System.out.println(process.inputReader().readLine());
        }
        System.exit(0);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the row shows whether the peers stay alive
    private static Process startCluster(Path certificate, int size, boolean quic) throws Exception {
        Process measured = new ProcessBuilder(
                        Processes.jdkTool("java"),
                        "-Xms64m",
                        "-Xmx64m",
                        "-XX:+AlwaysPreTouch",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Measured.class.getName(),
                        certificate.toString(),
                        String.valueOf(quic))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> seed = List.of(measured.inputReader().readLine());
        Credentials credentials = Authority.Identity.load(certificate).credentials();
        NettyEventLoops loops = new NettyEventLoops("peers", 1);
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        List<Memberlist> peers = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            Memberlist peer = node("peer" + i, credentials, quic)
                    .eventLoops(loops)
                    .eventExecutor(executor)
                    .memberlist(settings -> settings.probeInterval(Duration.ZERO)
                            .gossipInterval(Duration.ZERO)
                            .pushPullInterval(Duration.ZERO))
                    .startMemberlist(CompositeDelegate.none())
                    .memberlist();
            peer.join(seed).join();
            peer.join(seed).join(); // now that the seed is a member, this opens the connection
            peers.add(peer);
        }
        Address address = peers.get(0).member("measured").orElseThrow().address();
        AtomicInteger turn = new AtomicInteger();
        executor.scheduleAtFixedRate(
                () -> peers.get(turn.getAndIncrement() % size).ping("measured", address), 1, 1, TimeUnit.SECONDS);
        return measured;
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
         * Prints its address, and measures once its input has ended.
         *
         * @param args the file of the certificate, and whether to use QUIC
         * @throws Exception if the node does not start
         */
        public static void main(String[] args) throws Exception {
            boolean quic = Boolean.parseBoolean(args[1]);
            Measured metrics = new Measured();
            Memberlist node = node(
                            "measured",
                            Authority.Identity.load(Path.of(args[0])).credentials(),
                            quic)
                    .metrics(metrics)
                    .startMemberlist(CompositeDelegate.none())
                    .memberlist();
            System.out.println(node.self().address());
            System.in.readAllBytes();
            List<Long> millis = new ArrayList<>();
            for (int minute = 0; minute < MINUTES; minute++) {
                Duration before = cpu();
                Thread.sleep(60_000);
                millis.add(cpu().minus(before).toMillis());
            }
            System.gc();
            System.out.println(String.format(
                    Locale.ROOT,
                    "| %s | %d | %d | %.1f MB | %.0f MB | %s ms |",
                    quic ? "QUIC" : "UDP and TCP",
                    node.members().size() - 1,
                    metrics.connections,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6,
                    Processes.memoryBytes(ProcessHandle.current().pid(), "VmRSS") / 1e6,
                    millis));
        }
    }
}
