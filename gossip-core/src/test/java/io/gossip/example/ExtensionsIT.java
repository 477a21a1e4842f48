package io.gossip.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.transport.netty.NettyTransport;
import io.gossip.transport.netty.NettyTransportConfig;
import io.gossip.wire.Message;
import io.gossip.wire.MsgpackCodec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of extensions, each in a cluster. */
class ExtensionsIT {

    private final Deque<GossipNode> nodes = new ArrayDeque<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(GossipNode::shutdown);
    }

    @Test
    void findsNodesByAFileThatChanges(@TempDir Path folder) throws Exception {
        Path file = Files.createFile(folder.resolve("nodes.txt"));
        GossipNode first = start(builder());
        start(builder().seeds("nodes.txt").resolver(new AddressFile(folder)));
        Files.writeString(file, "127.0.0.1:" + port(first) + "\n");
        awaitMeeting();
    }

    @Test
    void usesTheGivenTransportAndCodec() {
        LongAdder sent = new LongAdder();
        Map<Class<?>, Integer> received = new ConcurrentHashMap<>();
        GossipNode first = start(builder()
                .codec(limits -> new CountingCodec(new MsgpackCodec(limits), received))
                .transport((loop, address) -> new CountingTransport(
                        NettyTransport.bind(loop, address, NettyTransportConfig.defaults()), sent)));
        start(builder().seeds("127.0.0.1:" + port(first)));
        awaitMeeting();
        await().untilAsserted(() -> assertThat(received).containsKey(Message.Ping.class));
        assertThat(sent.sum()).isPositive();
    }

    @Test
    void lookupUsesTheGivenTransport() {
        GossipNode seed = start(builder().tag("service", "orders").tag("port", "8080"));
        LongAdder bound = new LongAdder();
        GossipBuilder client = builder().seeds("127.0.0.1:" + port(seed)).transport((loop, address) -> {
            bound.increment();
            return NettyTransport.bind(loop, address, NettyTransportConfig.defaults());
        });
        assertThat(client.lookup("orders").services()).containsExactly("orders");
        assertThat(bound.sum()).isOne();
    }

    private static GossipBuilder builder() {
        return Gossip.builder().bind("127.0.0.1", 0);
    }

    private GossipNode start(GossipBuilder builder) {
        GossipNode node = builder.name("n" + nodes.size()).start();
        nodes.add(node);
        return node;
    }

    private static int port(GossipNode node) {
        return node.localAddress().getPort();
    }

    private void awaitMeeting() {
        await().atMost(Duration.ofSeconds(20))
                .until(() ->
                        nodes.stream().allMatch(node -> node.serf().members().size() == nodes.size()));
    }
}
