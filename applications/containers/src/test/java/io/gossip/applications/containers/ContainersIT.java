package io.gossip.applications.containers;

import static io.gossip.applications.containers.SampleContainers.Node.INVENTORY_1;
import static io.gossip.applications.containers.SampleContainers.Node.INVENTORY_2;
import static io.gossip.applications.containers.SampleContainers.Node.STOREFRONT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.applications.containers.SampleContainers.Node;
import io.gossip.applications.containers.SampleContainers.Wiring;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the instances that each application's {@code DiscoveryClient} returns after typical faults of Docker
 * containers.
 */
class ContainersIT {

    /** Long enough for a busy machine: the test checks the result, not the time. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @BeforeAll
    static void docker() {
        assumeTrue(
                SampleContainers.IMAGE != null,
                "needs a Docker engine and an image: run Maven with applications/containers/with-docker");
    }

    @ParameterizedTest
    @EnumSource
    void discoveryFollowsTheContainers(Wiring wiring) {
        try (SampleContainers sample = new SampleContainers(wiring)) {
            seeEachOther(sample, STOREFRONT, INVENTORY_1, INVENTORY_2);
            assertThat(sample.get(STOREFRONT, sample.url(INVENTORY_1) + "/stock/milk-jug"))
                    .as("a call to the returned URL")
                    .contains("\"quantity\":23");

            sample.kill(INVENTORY_1);
            seeEachOther(sample, STOREFRONT, INVENTORY_2);
            sample.start(INVENTORY_1);
            seeEachOther(sample, STOREFRONT, INVENTORY_1, INVENTORY_2);

            sample.pause(INVENTORY_2);
            seeEachOther(sample, STOREFRONT, INVENTORY_1);
            sample.unpause(INVENTORY_2);
            seeEachOther(sample, STOREFRONT, INVENTORY_1, INVENTORY_2);

            sample.kill(INVENTORY_1);
            sample.disconnect(INVENTORY_1);
            sample.changeAddress(INVENTORY_1);
            sample.connect(INVENTORY_1);
            sample.start(INVENTORY_1);
            seeEachOther(sample, STOREFRONT, INVENTORY_1, INVENTORY_2);

            sample.disconnect(STOREFRONT);
            seeEachOther(sample, INVENTORY_1, INVENTORY_2);
            await().during(Duration.ofSeconds(15))
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(sample.instancesSeenBy(STOREFRONT))
                            .as("the storefront is cut off and keeps the last list")
                            .hasSize(3));
            sample.connect(STOREFRONT);
            seeEachOther(sample, STOREFRONT, INVENTORY_1, INVENTORY_2);
        }
    }

    private static void seeEachOther(SampleContainers sample, Node... nodes) {
        List<String> urls = Stream.of(nodes).map(sample::url).toList();
        for (Node node : nodes) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(sample.instancesSeenBy(node))
                            .as("instances returned by %s", node)
                            .containsExactlyInAnyOrderElementsOf(urls));
        }
    }
}
