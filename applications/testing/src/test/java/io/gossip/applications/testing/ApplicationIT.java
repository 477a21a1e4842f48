package io.gossip.applications.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.test.VirtualMembers;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** Spring Boot tests as users write them. Only those that request it join the cluster that runs at the same time. */
class ApplicationIT {

    @BeforeAll
    static void startCluster() {
        assertThat(Cluster.address()).isNotEmpty();
    }

    @Nested
    @SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
    class AnyTest {

        @LocalServerPort
        int port;

        @Autowired
        GossipNode node;

        @Autowired
        Serf serf;

        @Autowired
        DiscoveryClient discovery;

        @Test
        void joinsNoClusterAndOffersNoService() {
            assertThat(node.isConnected()).isFalse();
            assertThat(serf.members()).containsExactly(serf.self());
            await().until(() -> discovery.getInstances("inventory").size() == 1);
            await().during(Duration.ofSeconds(2)).until(() -> !Cluster.finds(port));
        }
    }

    /** The example in docs/testing.md. */
    @Nested
    @SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
    class TestWithVirtualMembers {

        @Autowired
        VirtualMembers members;

        @Autowired
        DiscoveryClient discovery;

        @Test
        void killedInstanceIsNoLongerCalled() {
            Serf first = members.add("billing", "http://10.0.0.1:8080");
            members.add("billing", "http://10.0.0.2:8080");

            members.fail(first);

            assertThat(discovery.getInstances("billing"))
                    .extracting(ServiceInstance::getHost)
                    .containsExactly("10.0.0.2");
        }
    }

    @Nested
    @SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "gossip.enabled=true")
    class TestThatEnablesGossip {

        @LocalServerPort
        int port;

        @Test
        void joinsAsTheApplicationDoes() {
            await().until(() -> Cluster.finds(port));
        }
    }

    @Nested
    @SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
    @TestPropertySource("classpath:joining.properties")
    class TestWithAPropertyFile {

        @LocalServerPort
        int port;

        @Test
        void joinsAsTheApplicationDoes() {
            await().until(() -> Cluster.finds(port));
        }
    }

    @Nested
    @SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
    class TestWithSeedsOfItsOwn {

        @LocalServerPort
        int port;

        @DynamicPropertySource
        static void seeds(DynamicPropertyRegistry registry) {
            registry.add("gossip.seeds", Cluster::address);
        }

        @Test
        void joinsTheSeeds() {
            await().until(() -> Cluster.finds(port));
        }
    }
}
