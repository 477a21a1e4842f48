package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.Tags;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class MixedTimersIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
            .withPropertyValues(
                    "gossip.bind-port=0",
                    "gossip.leave-timeout=0",
                    "gossip.label=" + "l".repeat(255),
                    "gossip.encryption.key=MDEyMzQ1Njc4OWFiY2RlZg==");

    /** The smallest packet holds the longest name, label and tags. */
    @Test
    void applicationsWithDifferentTimersAndPacketSizesExchangeTagsAndEvents() {
        ApplicationContextRunner quick = runner.withPropertyValues(
                "gossip.node-name=" + "n".repeat(255),
                "gossip.memberlist.suspicion-multiplier=100", // for a busy machine
                "gossip.seeds=",
                "gossip.memberlist.probe-interval=500ms",
                "gossip.memberlist.probe-timeout=250ms",
                "gossip.memberlist.gossip-interval=50ms",
                "gossip.memberlist.push-pull-interval=1s",
                "gossip.memberlist.packet-size=1200");
        ApplicationContextRunner slow = runner.withPropertyValues(
                "gossip.node-name=slow",
                "gossip.memberlist.probe-interval=10s",
                "gossip.memberlist.probe-timeout=5s",
                "gossip.memberlist.suspicion-multiplier=10",
                "gossip.memberlist.gossip-interval=1s",
                "gossip.memberlist.push-pull-interval=5m",
                "gossip.memberlist.packet-size=9000");

        quick.run(first -> {
            Serf small = first.getBean(Serf.class);
            slow.withPropertyValues("gossip.seeds=" + small.self().address()).run(second -> {
                Serf large = second.getBean(Serf.class);
                for (Serf node : List.of(small, large)) {
                    await().atMost(SOON)
                            .untilAsserted(() -> assertThat(node.members())
                                    .extracting(Member::status)
                                    .containsExactly(MemberStatus.ALIVE, MemberStatus.ALIVE));
                }
                reach(small, large, 500);
                reach(large, small, 8000);
            });
        });
    }

    private static void reach(Serf sender, Serf receiver, int eventBytes) {
        Map<String, String> tags = Map.of("more", "x".repeat(502));
        assertThat(Tags.encode(tags).length()).isEqualTo(512);
        byte[] payload = new byte[eventBytes];
        new SplittableRandom(1).nextBytes(payload);
        List<Bytes> received = new CopyOnWriteArrayList<>();
        receiver.onEvent(event -> received.add(event.payload()));

        assertThat(sender.setTags(tags)).succeedsWithin(SOON);
        assertThat(sender.sendEvent("news", Bytes.of(payload))).succeedsWithin(SOON);

        await().atMost(SOON).untilAsserted(() -> {
            assertThat(received).contains(Bytes.of(payload));
            assertThat(receiver.member(sender.self().name()).map(Member::tags)).contains(tags);
        });
    }
}
