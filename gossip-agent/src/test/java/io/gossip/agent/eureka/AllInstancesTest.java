package io.gossip.agent.eureka;

import static io.gossip.agent.eureka.Instance.Status.DOWN;
import static io.gossip.agent.eureka.Instance.Status.OUT_OF_SERVICE;
import static io.gossip.agent.eureka.Instance.Status.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.agent.eureka.Instance.Status;
import io.gossip.discovery.Catalog;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.wire.Address;
import io.gossip.wire.Versions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AllInstancesTest {

    private static final String UNHEALTHY = "gossip-unhealthy";
    private static final String CANARY = "gossip-hinted-only";

    @Test
    void anUnhealthyMemberIsDown() {
        assertThat(statuses(List.of(), billing("a", UNHEALTHY), billing("b"))).containsExactly(DOWN, UP);
    }

    @Test
    void anUnhealthyMemberIsDownBesideAClientThatIsUp() {
        Instance client = Registrations.instance("b");

        assertThat(statuses(List.of(client), billing("a", UNHEALTHY))).containsExactly(DOWN, UP);
        assertThat(statuses(List.of(client.withStatus(DOWN, Status.UNKNOWN)), billing("a", UNHEALTHY)))
                .containsExactly(UP, DOWN);
    }

    @Test
    void unhealthyMembersStayUpIfTheyAreTheMajority() {
        assertThat(statuses(List.of(), billing("a", UNHEALTHY), billing("b", UNHEALTHY), billing("c")))
                .containsExactly(UP, UP, UP);
    }

    @Test
    void aCanaryIsOutOfServiceAndReplacesNoUnhealthyMember() {
        assertThat(statuses(List.of(), billing("a", UNHEALTHY), billing("b", CANARY)))
                .containsExactly(UP, OUT_OF_SERVICE);
    }

    @Test
    void reportsAreNoMetadata() {
        Member member = billing("a", UNHEALTHY, "gossip-failing", "gossip-warmth", "audited");

        assertThat(listed(List.of(), member))
                .singleElement()
                .extracting(Instance::metadata)
                .isEqualTo(Map.of("audited", "true"));
    }

    private static List<Status> statuses(List<Instance> clients, Member... members) {
        return listed(clients, members).stream().map(Instance::status).toList();
    }

    /** Sorted by id. */
    private static List<Instance> listed(List<Instance> clients, Member... members) {
        AllInstances all = new AllInstances(List.of(), clients, Catalog.of(List.of(members)));
        return List.copyOf(new TreeMap<>(all.byKey()).values());
    }

    private static Member billing(String name, String... flags) {
        Map<String, String> tags = new HashMap<>(Map.of("service", "billing", "host", name, "port", "8080"));
        for (String flag : flags) {
            tags.put(flag, "true");
        }
        Address address = Address.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946));
        return new Member(name, address, tags, MemberStatus.ALIVE, new Versions(1, 5, 2, 2, 5, 5), 1);
    }
}
