package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyOwnersIT {

    @Test
    void aNodeOwnsNothingDuringItsFirstJoinAndIsToldWhenThatEnds() throws IOException {
        try (ServerSocket seed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                GossipNode node = start("a", "127.0.0.1:" + seed.getLocalPort())) {
            KeyOwners owners = node.keyOwners("billing");
            List<Boolean> told = new CopyOnWriteArrayList<>();
            owners.onChange(() -> told.add(owners.isMine("7")));

            try (Socket unanswered = seed.accept()) {
                assertThat(unanswered.isConnected()).isTrue();
                assertThat(node.catalog().instances("billing")).hasSize(1);
                assertThat(owners.ownerOf("7")).isEmpty();
            }

            await().untilAsserted(() -> assertThat(told).containsExactly(true));
        }
    }

    @Test
    void twoNodesShareTheKeysAndTheOneThatStaysIsToldToTakeAll() {
        try (GossipNode first = start("a")) {
            KeyOwners owners = first.keyOwners("billing");
            List<Long> told = new CopyOnWriteArrayList<>();
            owners.onChange(() -> told.add(countMine(owners)));

            try (GossipNode second = start("b", first.advertisedAddress().toString())) {
                KeyOwners others = second.keyOwners("billing");
                await().untilAsserted(() -> assertThat(told).last().isEqualTo(100 - countMine(others)));
                assertThat(countMine(others)).isBetween(30L, 70L);
            }

            await().untilAsserted(() -> assertThat(told).last().isEqualTo(100L));
        }
    }

    @Test
    void aNodeThatWasShutDownOwnsNothing() {
        try (GossipNode node = start("a")) {
            KeyOwners owners = node.keyOwners("billing");
            await().until(() -> owners.isMine("7"));

            node.shutdown();

            assertThat(countMine(owners)).isZero();
        }
    }

    @Test
    void aNodeOwnsNothingWhileItIsTakenOutOfItsCluster() {
        try (GossipNode node = start("a")) {
            KeyOwners owners = node.keyOwners("billing");

            node.disconnect();
            assertThat(countMine(owners)).isZero();

            node.connect();
            await().until(() -> owners.isMine("7"));
        }
    }

    private static long countMine(KeyOwners owners) {
        return IntStream.range(0, 100).filter(key -> owners.isMine("" + key)).count();
    }

    private static GossipNode start(String name, String... seeds) {
        return Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .joinLocalNodes(false)
                .seeds(seeds)
                .tags(Map.of("service", "billing", "port", "80"))
                .start();
    }
}
