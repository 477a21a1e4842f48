package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.discovery.internal.LargeMetadata;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Go agent passes the fingerprint of large metadata on, and sees what routing needs. */
@Tag("slow")
class AttachmentInteropIT {

    private static final Duration SOON = Duration.ofSeconds(20);

    @Test
    void membersThatMeetThroughAGoAgentGetAllMetadata(@TempDir Path directory) throws Exception {
        assumeTrue(SerfRelease.DEBIAN.isInstalled(), SerfRelease.MISSING);
        try (GoAgent agent = GoAgent.start(SerfRelease.DEBIAN, directory, "go-1");
                GossipNode owner = start("owner", agent)) {
            LargeMetadata parts =
                    LargeMetadata.split(Map.of("service", "billing", "port", "80", "large", "x".repeat(16_000)));
            owner.serf()
                    .attachments()
                    .changeTags(parts.tags(), Set.of(), parts.attachment())
                    .join();
            await().atMost(SOON).until(() -> agent.members().toString().contains("service=billing"));

            try (GossipNode caller = start("caller", agent)) {
                await().atMost(SOON).until(() -> !caller.catalog().services().isEmpty());
                assertThat(caller.catalog().instances("billing").get(0).metadata())
                        .containsOnlyKeys("large");
                assertThat(agent.complaints()).isEmpty();
            }
        }
    }

    private static GossipNode start(String name, GoAgent seed) {
        return Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .seeds(seed.address())
                .start();
    }
}
