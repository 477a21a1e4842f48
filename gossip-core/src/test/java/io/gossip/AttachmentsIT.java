package io.gossip;

import static io.gossip.Nodes.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.internal.LargeMetadata;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.testing.Authority;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Content that has no room in the tags, on real sockets. */
class AttachmentsIT {

    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Authority AUTHORITY = new Authority("cluster");
    private static final String LARGE = "x".repeat(16_000);

    @AutoClose
    private final Nodes nodes = new Nodes();

    enum Protection {
        NONE,
        KEY,
        VERIFIED,
        QUIC
    }

    @ParameterizedTest
    @EnumSource
    void aNodeHasAllMetadataWhenItsFirstJoinEnds(Protection protection) {
        GossipNode owner = nodes.start(node("billing", protection));
        offerLargeMetadata(owner);

        GossipNode caller = nodes.start(node("caller", protection).seeds(address(owner)));

        assertThat(caller.firstJoin(SOON).join()).isEmpty();
        assertThat(caller.catalog().instances("billing"))
                .extracting(ServiceInstance::metadata)
                .containsExactly(Map.of("large", LARGE));
    }

    @ParameterizedTest
    @EnumSource
    void aLookUpWithoutJoiningHasAllMetadata(Protection protection) {
        GossipNode owner = nodes.start(node("billing", protection));
        offerLargeMetadata(owner);
        new ProxiedInstances(owner.serf()).offer(List.of(instance("billing"))).join();

        List<ServiceInstance> found = node("caller", protection)
                .seeds(address(owner))
                .lookup("billing")
                .instances("billing");

        assertThat(found.get(0).metadata()).containsEntry("large", LARGE);
        assertThat(found)
                .as("what an agent offers cannot be checked against its certificate")
                .hasSize(protection == Protection.VERIFIED ? 1 : 2);
    }

    @Test
    void aNodeKeepsItsMetadataWhenItConnects() {
        GossipNode caller = nodes.start(node("caller", Protection.NONE));
        GossipNode owner = nodes.start(
                node("billing", Protection.NONE).seeds(address(caller)).connected(false));
        offerLargeMetadata(owner);

        owner.connect();

        await().atMost(SOON).until(() -> !caller.catalog().services().isEmpty());
        assertThat(caller.catalog().instances("billing").get(0).metadata()).containsEntry("large", LARGE);
    }

    @Test
    void anAgentOffersOnlyWhatItsCertificateCovers() {
        GossipNode caller = nodes.start(node("caller", Protection.VERIFIED));
        GossipNode lenient = nodes.start(node("agent", Protection.NONE)
                .credentials(AUTHORITY
                        .issueFor(Authority.newKeys("EC", 256), "agent", "billing")
                        .credentials())
                .certifiedNames(CertifiedNames.PROVEN)
                .seeds(address(caller)));

        new ProxiedInstances(lenient.serf())
                .offer(List.of(instance("Billing"), instance("payments")))
                .join();

        await().atMost(SOON).until(() -> !caller.catalog().services().isEmpty());
        assertThat(caller.catalog().services()).containsExactly("Billing");
        ProxiedInstances strict = new ProxiedInstances(caller.serf());
        assertThat(strict.all()).containsExactly(instance("Billing"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> strict.check(instance("billing")))
                .withMessage("the service 'billing' cannot be offered by a node whose certificate is for [caller]");
    }

    @Test
    @Tag("slow")
    void membersWithCertificatesFollowAListThatKeepsChanging() {
        GossipNode agent = nodes.start(node("billing", Protection.VERIFIED));
        List<GossipNode> members = new ArrayList<>();
        for (int i = 0; i < 6; i++) { // more than ask the agent itself
            GossipBuilder member = node("m" + i, Protection.VERIFIED);
            members.add(nodes.start(member.seeds(address(agent))));
            members.get(i).firstJoin(SOON).join();
        }
        ProxiedInstances offers = new ProxiedInstances(agent.serf());
        Random random = new Random(1);
        AtomicInteger changes = new AtomicInteger();
        List<ProxiedInstance> all = new ArrayList<>();

        await().atMost(SOON).pollInterval(Duration.ofMillis(100)).until(() -> {
            int number = changes.getAndIncrement();
            int bits = number % 3 == 0 ? 15_000 : 50; // every third change has no room in a packet
            Map<String, String> metadata = Map.of("text", new BigInteger(bits, random).toString(32));
            all.add(new ProxiedInstance("billing", "i" + number, "h", "", 80, false, "UP", 1, metadata, Map.of()));
            if (all.size() > 20) {
                all.remove(0); // or a slow machine would get more and more work
            }
            offers.offer(all);
            return members.stream().allMatch(member -> listed(member) >= 12);
        });

        await().atMost(SOON)
                .untilAsserted(() -> assertThat(members)
                        .allSatisfy(member -> assertThat(member.catalog().instances("billing"))
                                .extracting(ServiceInstance::instanceId)
                                .containsExactlyInAnyOrderElementsOf(
                                        all.stream().map(ProxiedInstance::id).toList())));
    }

    private static int listed(GossipNode member) {
        return member.catalog().instances("billing").size();
    }

    private static void offerLargeMetadata(GossipNode node) {
        LargeMetadata parts = LargeMetadata.split(Map.of("service", "billing", "port", "80", "large", LARGE));
        node.serf()
                .attachments()
                .changeTags(parts.tags(), Set.of(), parts.attachment())
                .join();
    }

    private static ProxiedInstance instance(String service) {
        return new ProxiedInstance(service, "one", "host", "", 80, false, ProxiedInstance.UP, 1, Map.of(), Map.of());
    }

    /** On a busy machine, the first handshakes of a JVM can outlast the usual timeout of a stream. */
    private static GossipBuilder node(String name, Protection protection) {
        GossipBuilder builder = Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .memberlist(settings -> settings.streamTimeout(Duration.ofSeconds(30)));
        return switch (protection) {
            case NONE -> builder;
            case KEY -> builder.encryptionKey("AAECAwQFBgcICQoLDA0ODw==");
            case VERIFIED ->
                builder.credentials(AUTHORITY.issue(name).credentials()).certifiedNames(CertifiedNames.VERIFIED);
            case QUIC ->
                builder.credentials(AUTHORITY.issue(name).credentials()).quic(true);
        };
    }
}
