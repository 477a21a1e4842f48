package io.gossip.agent.eureka;

import static io.gossip.agent.eureka.Registrations.json;
import static io.gossip.agent.eureka.TestAgent.node;
import static io.gossip.agent.eureka.TestAgent.patiently;
import static io.gossip.agent.eureka.TestAgent.started;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.CertifiedNames;
import io.gossip.Credentials;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.agent.internal.Offers;
import io.gossip.discovery.ServiceInstance;
import io.gossip.testing.Authority;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Eureka registries in a cluster, on real sockets. */
@Tag("slow")
class EurekaRegistryIT {

    @AutoClose
    private final TestAgent first = started(node("first"));

    private static List<String> ids(GossipNode member) {
        return member.catalog().instances("billing").stream()
                .map(ServiceInstance::instanceId)
                .toList();
    }

    @Test
    void membersFindAnInstanceWithItsMetadataWhileItIsUp() throws Exception {
        try (GossipNode member = node("member", first.node).start()) {
            first.register(json("one"));
            first.register(json("starting").put("status", "STARTING"));
            first.register(json("without-port").without("port"));
            first.register(json("invalid-port").put("port", 70_000));
            first.register(json("invalid-host").put("hostName", "me@host"));
            assertThat(first.ids()).hasSize(5);
            patiently().until(() -> ids(member).equals(List.of("one")));
            ServiceInstance found = member.catalog().instances("billing").get(0);
            assertThat(found.host() + ":" + found.port()).isEqualTo("billing.example:8080");
            assertThat(found.metadata()).isEqualTo(Map.of("zone", "a"));

            first.send("PUT", "apps/billing/one/status?value=OUT_OF_SERVICE");
            patiently().until(() -> ids(member).isEmpty());
        }
    }

    @Test
    void clientsFindAMemberOnceEvenIfItRegistersAsWell() throws Exception {
        Map<String, String> tags =
                Map.of("service", "billing", "host", "192.0.2.7", "port", "8080", "management.port", "9090");
        try (GossipNode member = node("member", first.node).tags(tags).start()) {
            patiently().until(() -> first.ids().equals(List.of("member")));
            JsonNode instance = first.get("apps/BILLING/member").path("instance");
            assertThat(instance.path("vipAddress").asString()).isEqualTo("billing");
            assertThat(instance.path("healthCheckUrl").asString()).isEqualTo("http://192.0.2.7:9090/actuator/health");

            first.register(json("one"));
            first.register(json("two").put("port", 8081));
            assertThat(first.ids()).containsExactly("one", "two");
            patiently().untilAsserted(() -> assertThat(ids(member)).containsExactlyInAnyOrder("member", "two"));
        }
    }

    @Test
    void membersFindBothOfTwoApplicationsWithOneNameAndId() throws Exception {
        try (TestAgent second = started(node("second", first.node))) {
            first.register(json("one"));
            second.post(
                    "apps/other",
                    Format.object()
                            .set("instance", json("one").put("app", "other").put("port", 8081))
                            .toString());
            awaitPorts(8080, 8081);

            second.send("DELETE", "apps/other/one");
            patiently().until(() -> first.ids().size() == 1);
            awaitPorts(8080);
        }
    }

    @Test
    void withVerifiedNamesAnApplicationCannotRegisterItselfUnderAnotherServiceThroughTheCluster() throws Exception {
        Authority authority = new Authority("cluster");
        Credentials ofAgents = authority
                .issueFor(Authority.newKeys("EC", 256), "gossip-agent", "billing", "web")
                .credentials();
        UnaryOperator<GossipBuilder> verified = builder -> builder.certifiedNames(CertifiedNames.VERIFIED);
        try (TestAgent agent = started(verified.apply(node("gossip-agent-1")).credentials(ofAgents));
                TestAgent second = started(
                        verified.apply(node("gossip-agent-2", agent.node)).credentials(ofAgents));
                GossipNode web = verified.apply(node("web", agent.node))
                        .credentials(authority.issue("web").credentials())
                        .start()) {
            Instance posing = InstanceReader.read(json("posing").put("vipAddress", "web,billing"));
            new Offers(web)
                    .replace(Offers.Part.LEASES, List.of(new Lease(posing, 1, "web", Lease.State.LASTING).toProxied()));
            patiently().until(() -> !agent.node.catalog().instances("web").isEmpty());
            second.register(json("genuine"));

            patiently().until(() -> agent.ids().contains("genuine"));
            assertThat(agent.ids()).containsExactly("genuine");
        }
    }

    private void awaitPorts(Integer... ports) {
        patiently()
                .untilAsserted(() -> assertThat(first.node.catalog().instances("billing"))
                        .extracting(ServiceInstance::port)
                        .containsExactlyInAnyOrder(ports));
    }

    @Test
    void aNewAgentAnswersNoFetchUntilItKnowsAllInstances() throws Exception {
        for (int i = 0; i < 100; i++) {
            first.register(json("instance-" + i));
        }
        patiently().until(() -> ids(first.node).size() == 100);
        try (TestAgent second = new TestAgent(node("second"), Duration.ofHours(1), null)) {
            assertThat(second.register(json("one")).statusCode()).isEqualTo(204);
            patiently().until(() -> ids(second.node).contains("one"));
            assertThat(second.send("GET", "apps").statusCode()).isEqualTo(503);
            assertThat(second.send("GET", "apps/delta").statusCode()).isEqualTo(503);

            second.node
                    .serf()
                    .join(List.of("127.0.0.1:" + first.node.localAddress().getPort()))
                    .get();
            patiently()
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> second.send("GET", "apps").statusCode() == 200);
            assertThat(second.ids()).hasSize(101);
        }
    }

    @Test
    void twoNewAgentsWaitUntilClientsHaveHadTimeToRegister() throws Exception {
        VirtualClock clock = new VirtualClock();
        try (GossipNode a = node("a").start();
                GossipNode b = node("b", a).start();
                LegacyEurekaServers none = new LegacyEurekaServers(List.of())) {
            EurekaRegistry atA =
                    new EurekaRegistry(a, new Offers(a), none, Duration.ofSeconds(40), clock::nanoTime, clock);
            EurekaRegistry atB =
                    new EurekaRegistry(b, new Offers(b), none, Duration.ofSeconds(40), clock::nanoTime, clock);
            atA.leases().register(Registrations.instance("one"));
            clock.advance(Duration.ofSeconds(39));
            patiently().until(() -> {
                atA.tick();
                atB.tick();
                return !atB.leases().snapshot().instances().isEmpty();
            });
            assertThat(atB.listing()).isEmpty();

            clock.advance(Duration.ofSeconds(1));
            atB.tick();
            assertThat(atB.listing()).isPresent();

            b.disconnect();
            assertThat(atB.listing()).as("its node has started again").isEmpty();
            atB.tick();
            assertThat(atB.listing()).isEmpty();
        }
    }

    /** The first agent plays the old server, in a cluster of its own. */
    @Test
    void clientsOfTheAgentAndOfTheLegacyServersFindEachOther() throws Exception {
        first.register(json("stays"));
        first.register(json("moves"));
        try (TestAgent refusing = new TestAgent(node("refusing"), Duration.ZERO, "password");
                TestAgent agent = started(node("agent"), refusing.url(), first.url())) {
            assertThat(agent.ids()).containsExactly("moves", "stays");

            agent.register(json("new one"));
            agent.send("PUT", "apps/billing/new%20one/status?value=OUT_OF_SERVICE");
            patiently()
                    .until(() -> first.get("apps").findValuesAsString("status").contains("OUT_OF_SERVICE"));

            first.send("DELETE", "apps/billing/new%20one");
            agent.send("PUT", "apps/billing/new%20one");
            patiently().until(() -> first.ids().contains("new one"));
            agent.send("DELETE", "apps/billing/new%20one");
            assertThat(agent.ids()).containsExactly("moves", "stays");
            patiently().until(() -> !first.ids().contains("new one"));

            first.close();
            agent.register(json("moves"));
            agent.send("DELETE", "apps/billing/moves");
            patiently().until(() -> agent.ids().equals(List.of("stays")));
        }
    }

    @Test
    void aChangeOfAnInstanceOnTheLegacyServersFailsIfNoneWorks() throws Exception {
        first.register(json("stays"));
        try (TestAgent agent = started(node("agent"), first.url())) {
            first.close();
            assertThat(agent.send("PUT", "apps/billing/stays/status?value=OUT_OF_SERVICE")
                            .statusCode())
                    .isEqualTo(502);
            assertThat(agent.send("PUT", "apps/billing/other/status?value=OUT_OF_SERVICE")
                            .statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void anInstanceThatAnAgentHasPassedOnDoesNotComeBackFromTheLegacyServers() throws Exception {
        try (LegacyEurekaServers servers = new LegacyEurekaServers(List.of(first.url()))) {
            Leases leases = new Leases(() -> "agent", proxied -> {}, System::nanoTime, InstantSource.system());
            new LeaseReplicator(servers, leases)
                    .register(leases.register(Registrations.instance("one")).key());
            patiently().until(() -> first.ids().contains("one"));
            servers.fetch();
            assertThat(servers.haveAnswered()).isTrue();
            assertThat(servers.instances()).isEmpty();
        }
    }
}
