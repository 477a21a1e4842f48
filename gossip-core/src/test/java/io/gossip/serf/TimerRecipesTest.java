package io.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.keyring.LocalKeys;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistConfigBuilder;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Each recipe of the manual's section "Timers", on the links that it is meant for. */
@Tag("slow")
@ParameterizedClass(name = "{0}, round trip {1} ms, loss {2}")
@CsvSource({
    "DEFAULT, 2, 0",
    "WAN, 1400, 0",
    "WAN, 300, 0.02",
    "LONG_PAUSES, 2, 0",
    "SLOW_LINKS, 1200, 0",
    "SLOW_LINKS, 1400, 0",
    "QUICK_PROBES, 2, 0",
    "TUNNEL, 50, 0",
    "RARE_GOSSIP, 2, 0",
    "FREQUENT_GOSSIP, 300, 0",
    "FREQUENT_PUSH_PULL, 2, 0.02"
})
class TimerRecipesTest {

    enum Recipe {
        DEFAULT,
        WAN,
        LONG_PAUSES,
        SLOW_LINKS,
        QUICK_PROBES,
        TUNNEL,
        RARE_GOSSIP,
        FREQUENT_GOSSIP,
        FREQUENT_PUSH_PULL;

        MemberlistConfigBuilder settings(String name) {
            MemberlistConfigBuilder lan = MemberlistConfig.lan(name);
            return switch (this) {
                case DEFAULT -> lan;
                case WAN -> MemberlistConfig.wan(name);
                case LONG_PAUSES -> lan.suspicionMultiplier(8);
                case SLOW_LINKS -> lan.probeInterval(Duration.ofSeconds(3)).probeTimeout(Duration.ofMillis(1500));
                case QUICK_PROBES -> lan.probeInterval(Duration.ofMillis(500)).probeTimeout(Duration.ofMillis(250));
                case TUNNEL -> lan.packetSize(TUNNEL_BYTES);
                case RARE_GOSSIP -> lan.gossipInterval(Duration.ofSeconds(1));
                case FREQUENT_GOSSIP -> lan.gossipInterval(Duration.ofMillis(50));
                case FREQUENT_PUSH_PULL -> lan.pushPullInterval(Duration.ofSeconds(10));
            };
        }
    }

    private static final int SIZE = 5;
    private static final int TUNNEL_BYTES = 1280 - 28;

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Serf> nodes = new ArrayList<>();
    private final List<String> received = new ArrayList<>();
    private final Recipe recipe;
    private int largestPacket;

    TimerRecipesTest(Recipe recipe, int roundTripMillis, double loss) {
        this.recipe = recipe;
        cluster.net.setLatency(Duration.ofMillis(roundTripMillis / 2));
        cluster.net.setLoss(loss);
    }

    @BeforeEach
    void start() {
        cluster.net.onPacket(packet -> largestPacket = Math.max(largestPacket, packet.bytes().length));
        Bytes key = noise(16);
        for (int number = 1; number <= SIZE; number++) {
            String name = "n" + number;
            Keyring keyring = Keyring.of(List.of(key), key);
            MemberlistConfig config = recipe.settings(name)
                    .framing(FramingConfig.plain().withKeyring(keyring))
                    .seeds(List.of("10.0.0.1"))
                    .build();
            Serf node = cluster.start(
                    name,
                    number,
                    settings -> settings.memberlist(config).keys(new LocalKeys(keyring, null, Runnable::run)));
            node.onEvent(event -> received.add(name + " " + event.name()));
            node.onQuery("who", query -> {
                CompletableFuture<Void> unused = query.answer(noise(1000));
            });
            nodes.add(node);
        }
        cluster.time.advance(Duration.ofSeconds(30));
        assertThat(nodes).allMatch(node -> node.members().size() == SIZE);
    }

    @AfterEach
    void noMemberHasFailedAndPacketsFitTheLink() {
        nodes.forEach(
                node -> assertThat(cluster.events(node.self().name())).noneMatch(event -> event.startsWith("FAILED")));
        assertThat(largestPacket).isLessThanOrEqualTo(recipe == Recipe.TUNNEL ? TUNNEL_BYTES : 1500 - 28);
    }

    @Test
    void anEventIsConfirmed() {
        within(5, nodes.get(1).sendEvent("news", noise(1000)));

        assertThat(received).hasSize(SIZE).doesNotHaveDuplicates();
    }

    @Test
    void aBurstOfEventsIsConfirmed() {
        within(
                15,
                CompletableFuture.allOf(IntStream.range(0, 600)
                        .mapToObj(i -> nodes.get(1).sendEvent("e" + i, noise(100)))
                        .toArray(CompletableFuture[]::new)));

        assertThat(received).hasSize(600 * SIZE).doesNotHaveDuplicates();
    }

    @Test
    void allMembersAnswerAQuery() {
        assertThat(within(5, nodes.get(1).query(Query.of("who", noise(1000)))).answers())
                .hasSize(SIZE);
    }

    @Test
    void allMembersSeeALeave() {
        Serf leaving = nodes.remove(1);
        within(10, leaving.leave());
        within(1, leaving.shutdown());
        cluster.time.advance(Duration.ofMinutes(1));

        assertThat(nodes).allMatch(node -> VirtualCluster.status(node, "n2") == MemberStatus.LEFT);
    }

    @Test
    void theKeyIsReplaced() {
        Bytes key = noise(32);

        assertThat(within(60, nodes.get(1).clusterKeys().rotate(key)).failures())
                .isEmpty();

        assertThat(within(20, nodes.get(2).clusterKeys().list()).keys().values())
                .hasSize(SIZE)
                .allMatch(List.of(key)::equals);
    }

    private <T> T within(int seconds, CompletableFuture<T> future) {
        cluster.await(Duration.ofSeconds(seconds), future::isDone);
        return future.join();
    }

    private Bytes noise(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return Bytes.of(bytes);
    }
}
