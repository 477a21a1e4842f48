package io.gossip.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.discovery.ServiceCatalog;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.spring.boot.Members;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class GossipTargetsEndpointTest {

    private static final String BILLING = "service=billing port=8080 zone=a";

    private final Map<String, Member> members = new TreeMap<>();
    private final ServiceCatalog catalog = new ServiceCatalog(() -> List.copyOf(members.values()));
    private List<ProxiedInstance> proxied = List.of();
    private long nanos;
    private final MonitoredInstances instances = new MonitoredInstances(
            catalog::current, name -> Optional.ofNullable(members.get(name)), () -> proxied, () -> nanos);
    private final GossipTargetsEndpoint endpoint = new GossipTargetsEndpoint(instances);

    @Test
    void anInstanceIsAGroupWithItsLabels() {
        alive("a", BILLING + " team.name=red");

        assertThat(JsonMapper.shared().writeValueAsString(endpoint.targets(null)))
                .isEqualTo("""
                [{"labels":{"__meta_gossip_instance":"a","__meta_gossip_metadata_team_name":"red",\
                "__meta_gossip_metadata_zone":"a","__meta_gossip_state":"up","__metrics_path__":"/actuator/prometheus",\
                "__scheme__":"http","service":"billing","zone":"a"},"targets":["10.0.0.1:8080"]}]""");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            management.port=9090                            | http://10.0.0.1:9090/actuator/prometheus
            management.address=10.0.1.1 management.port=81  | http://10.0.1.1:81/actuator/prometheus
            management.address=fd00::1                      | http://[fd00::1]:8080/actuator/prometheus
            management.address=[fd00::1]                    | http://[fd00::1]:8080/actuator/prometheus
            host=fd00::2                                    | http://[fd00::2]:8080/actuator/prometheus
            secure=true                                     | https://10.0.0.1:8080/actuator/prometheus
            secure=true management.scheme=http              | http://10.0.0.1:8080/actuator/prometheus
            management.scheme=https                         | https://10.0.0.1:8080/actuator/prometheus
            management.context-path=/shop/manage            | http://10.0.0.1:8080/shop/manage/prometheus
            management.context-path=/                       | http://10.0.0.1:8080/prometheus
            management.context-path=                        | http://10.0.0.1:8080/prometheus
            prometheus.path=metrics                         | http://10.0.0.1:8080/metrics
            management.port=-1                              | http://10.0.0.1:8080/actuator/prometheus
            management.port=${port}                         | http://10.0.0.1:8080/actuator/prometheus
            management.address=a/b management.scheme=ftp    | http://10.0.0.1:8080/actuator/prometheus
            """)
    void theMetadataSaysWhereTheMetricsAre(String metadata, String url) {
        alive("a", BILLING + " " + metadata);

        JsonNode group = groups(null).get(0);
        assertThat(group.at("/labels/__scheme__").stringValue() + "://"
                        + group.at("/targets/0").stringValue()
                        + group.at("/labels/__metrics_path__").stringValue())
                .isEqualTo(url);
    }

    @Test
    void anyMetadataGivesValidLabelsAndReplacesNoOtherLabel() {
        alive("a", BILLING + " größe=1 a-b=2 a.b=3 __address__=other job=other 9\"\n=\"}\n");

        JsonNode labels = groups(null).get(0).get("labels");
        assertThat(labels.propertyNames())
                .allMatch(name -> name.matches("[A-Za-z_][A-Za-z0-9_]*"))
                .doesNotContain("__address__", "job");
        assertThat(labels.get("__meta_gossip_metadata_a_b").stringValue()).isEqualTo("2");
        assertThat(labels.get("__meta_gossip_metadata_9__").stringValue()).isEqualTo("\"}\n");
    }

    @Test
    void aServiceIsSelectedInAnyCase() {
        alive("a", BILLING);
        alive("b", "service=shop port=8081");

        assertThat(groups("BILLING").findValuesAsString("service")).containsExactly("billing");
        assertThat(groups("unknown")).isEmpty();
    }

    @Test
    void anUnreadyInstanceKeepsItsLabelsUntilItIsReadyAgain() {
        alive("a", BILLING + " management.port=9090");
        String ready = groups(null).toString();

        alive("a", "port=8080");
        pass(Duration.ofDays(1));
        assertThat(groups(null)).hasToString(ready.replace("\"up\"", "\"unready\""));

        alive("a", BILLING + " management.port=9090");
        assertThat(groups(null)).hasToString(ready);
    }

    @Test
    void aFailedInstanceStaysForHalfAnHour() {
        alive("a", BILLING);
        change(Members.suspected(members.get("a")));
        assertThat(states()).containsExactly("suspected");

        becomes("a", MemberStatus.FAILED);
        pass(Duration.ofMinutes(29));
        assertThat(states()).containsExactly("failed");
        pass(Duration.ofMinutes(1));
        assertThat(states()).isEmpty();
    }

    @Test
    void theHalfHourOfAnUnreadyInstanceBeginsWhenItFails() {
        alive("a", BILLING);
        alive("a", "port=8080");
        pass(Duration.ofHours(2));

        becomes("a", MemberStatus.FAILED);
        pass(Duration.ofMinutes(29));
        assertThat(states()).containsExactly("failed");
    }

    @Test
    void aServiceThatALivingMemberNoLongerMentionsStaysForHalfAnHour() {
        alive("a", BILLING + " service.admin=admin port.admin=9090");
        alive("a", BILLING);

        assertThat(states()).containsExactly("unready", "up");
        pass(Duration.ofMinutes(30));
        assertThat(states()).containsExactly("up");
    }

    @ParameterizedTest
    @EnumSource(names = {"LEAVING", "LEFT"})
    void anInstanceThatLeavesIsGoneAtOnce(MemberStatus status) {
        alive("a", BILLING);
        alive("b", "service=shop port=8081");
        alive("b", "port=8081");

        becomes("a", status);
        becomes("b", status);

        assertThat(states()).isEmpty();
    }

    @Test
    void aFailedInstanceIsGoneOnceAnOperatorHasRemovedItsMember() {
        alive("a", BILLING);
        becomes("a", MemberStatus.FAILED);

        members.remove("a");

        assertThat(states()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"b, service=billing port=8080", "b, service=shop port=8080", "a, service=billing port=8081"})
    void aSuccessorAtTheSameAddressOrWithTheSameIdReplacesAFailedInstance(String name, String tags) {
        alive("a", BILLING);
        becomes("a", MemberStatus.FAILED);

        alive(name, tags);

        assertThat(states()).containsExactly("up");
    }

    @Test
    void eurekaClientsStayUnlessTheyHaveCancelledOrHaveNoPort() {
        proxied = List.of(
                client("a", 1, "DOWN"),
                client("b", 2, "EXPIRED"),
                client("c", 3, "CANCELLED"),
                client("d", 0, "STARTING"));

        assertThat(states()).containsExactly("unready", "failed");
    }

    @Test
    void aEurekaClientWhoseLeaseHasEndedGivesWayToAnyOtherInstanceAtItsAddress() {
        alive("a", BILLING);
        proxied = List.of(client("b", 8080, "EXPIRED"), client("c", 1, "EXPIRED"), client("d", 1, "STARTING"));

        assertThat(groups(null).findValuesAsString("__meta_gossip_instance")).containsExactly("a", "d");
    }

    private static ProxiedInstance client(String id, int port, String status) {
        return new ProxiedInstance("legacy", id, "web3", "10.0.0.1", port, false, status, 1, Map.of(), Map.of());
    }

    private void alive(String name, String tags) {
        Map<String, String> parsed = new HashMap<>();
        for (String tag : tags.split(" ", -1)) {
            parsed.put(tag.substring(0, tag.indexOf('=')), tag.substring(tag.indexOf('=') + 1));
        }
        change(Members.alive(name, parsed));
    }

    private void becomes(String name, MemberStatus status) {
        change(Members.member(name, members.get(name).tags(), status));
    }

    private void change(Member member) {
        members.put(member.name(), member);
        instances.update();
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }

    private JsonNode groups(String service) {
        return JsonMapper.shared().valueToTree(endpoint.targets(service));
    }

    private List<String> states() {
        return groups(null).findValuesAsString("__meta_gossip_state");
    }
}
