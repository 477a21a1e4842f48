package io.gossip.benchmarks.crowd;

import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.serf.Query;
import io.gossip.transport.netty.NettyTransport;
import io.gossip.transport.netty.NettyTransportConfig;
import io.gossip.wire.Bytes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The program of a {@link Subject} with this engine. It answers each line of its input with one line. */
final class JavaNode {

    /** The default of Linux's {@code net.core.rmem_max}, which many machines have raised. */
    private static final int RECEIVE_BUFFER_BYTES = 212_992;

    private JavaNode() {}

    @SuppressWarnings("FutureReturnValueIgnored") // an answer that fails is missing from the result
    public static void main(String[] none) throws IOException {
        loadClasses();
        System.out.println("ready");
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        String[] hostAndSeed = orders.readLine().split(" ", -1);
        GossipNode node = builder(Subject.NAME)
                .bind(hostAndSeed[0], Subject.PORT)
                .seeds(hostAndSeed[1])
                .start();
        node.serf().onMembersChanged(node.catalog()::current); // as the starter does
        node.serf().onQuery("load", query -> query.answer(Bytes.EMPTY));
        Pause.until(() -> node.catalog().services().size() > 1);
        System.out.println("joined");
        for (String order = orders.readLine(); order != null; order = orders.readLine()) {
            System.out.println(obey(node, order));
        }
        node.shutdown();
    }

    private static GossipBuilder builder(String name) {
        NettyTransportConfig usual = NettyTransportConfig.defaults();
        NettyTransportConfig limits = usual.withBuffers(usual.writeBufferBytes(), RECEIVE_BUFFER_BYTES);
        return Gossip.builder()
                .name(name)
                .encryptionKey(Subject.KEY)
                .tag("service", "subject")
                .tag("port", "8080")
                .transport((loop, address) -> NettyTransport.bind(loop, address, limits));
    }

    /** So that the join is charged for its members, and not for the start of Java. */
    private static void loadClasses() {
        try (GossipNode one = builder("one").bind("127.0.0.1", 7950).start();
                GossipNode two = builder("two")
                        .bind("127.0.0.1", 7951)
                        .seeds("127.0.0.1:7950")
                        .start()) {
            Pause.until(() -> two.catalog().instances("subject").size() == 2);
            one.shutdown();
            two.shutdown();
        }
    }

    private static Object obey(GossipNode node, String order) {
        return switch (order) {
            case "heap" -> heapBytes();
            case "query" ->
                node.serf()
                        .query(Query.of("load", Bytes.EMPTY))
                        .join()
                        .answers()
                        .size();
            case "rotate" ->
                node.serf()
                        .clusterKeys()
                        .rotate(Crowd.NEXT_KEY)
                        .join()
                        .failures()
                        .size();
            case "event" -> secondsFor(() -> node.serf().sendEvent("refresh", Bytes.of(new byte[200])));
            case "leave" -> secondsFor(node.serf()::leave);
            default -> node.serf().changeTags(Map.of("v", order), Set.of()).isDone();
        };
    }

    private static double secondsFor(Supplier<CompletableFuture<?>> operation) {
        long begin = System.nanoTime();
        operation.get().join();
        return Math.round((System.nanoTime() - begin) / 1e7) / 1e2;
    }

    private static long heapBytes() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}
