package io.gossip.spring.boot.loadbalancer.internal.choice;

import static io.gossip.spring.boot.loadbalancer.internal.FakeHosts.instance;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.discovery.ServiceCatalog;
import io.gossip.serf.Member;
import io.gossip.spring.boot.Members;
import io.gossip.spring.boot.discovery.CatalogView;
import io.gossip.spring.boot.discovery.UnionDiscoveryClient;
import io.gossip.spring.boot.loadbalancer.GossipServiceInstanceListSupplier;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import io.gossip.spring.boot.loadbalancer.internal.FakeHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class RankingLoadBalancerTest {

    private final Balancer balancer = new Balancer(3);

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PATCH", "PUT", "DELETE"})
    void testsInstancesUntilOneAcceptsIfTheCallMayNotBeRepeatable(String method) {
        balancer.hosts.accepting.add(3);

        assertThat(balancer.rewind().choose(method)).isEqualTo(3);
        assertThat(balancer.rewind().choose("GET"))
                .as("its client may use a proxy")
                .isEqualTo(1);
    }

    @Test
    void aKeyFollowsAListThatItsSupplierChangesInPlace() {
        List<ServiceInstance> list = new ArrayList<>(List.of(instance(1), instance(2)));
        Balancer changing = new Balancer(new ServiceInstanceListSupplier() {
            @Override
            public String getServiceId() {
                return "inventory";
            }

            @Override
            public Flux<List<ServiceInstance>> get() {
                return Flux.just(list);
            }
        });
        changing.headers.set(FakeHosts.KEY_HEADER, "42");
        assertThat(changing.choose("GET")).isIn(1, 2);

        list.replaceAll(old -> instance(old.getPort() + 2));

        assertThat(changing.choose("GET")).isIn(3, 4);
    }

    @Test
    void doesNotTestForACallThatCanBeRepeated() {
        assertThat(balancer.rewind().choose("GET")).isEqualTo(1);
        assertThat(balancer.hosts.tested).isEmpty();
    }

    @Test
    void onlyTheGatewayLeavesAnEventLoopForATest() {
        balancer.hosts.accepting.add(2);
        Mono<Integer> onEventLoop = Mono.fromCallable(balancer::rewind)
                .flatMap(any -> any.choice("POST"))
                .subscribeOn(Schedulers.parallel());

        balancer.attributes.put(Attempts.ATTRIBUTE, new Attempts("POST"));
        assertThat(onEventLoop.block()).isEqualTo(1);

        balancer.attributes.put(Attempts.ATTRIBUTE, Attempts.onAnyThread("POST"));
        assertThat(onEventLoop.block()).isEqualTo(2);
    }

    @Test
    void testsAnInstanceOnceForManyCalls() {
        balancer.hosts.accepting.add(1);

        assertThat(List.of(balancer.rewind().choose("POST"), balancer.rewind().choose("POST")))
                .containsOnly(1);
        assertThat(balancer.hosts.tested).containsExactly(1);
    }

    @Test
    void doesNotTestTheOnlyInstance() {
        List<Member> members = List.of(Members.alive("a", Map.of("service", "inventory", "port", "1")));
        Balancer single = new Balancer(new GossipServiceInstanceListSupplier(
                "inventory",
                UnionDiscoveryClient.registries(
                        null, new CatalogView(new ServiceCatalog(() -> members)), () -> members)));

        assertThat(single.choose("POST")).isEqualTo(1);
        assertThat(single.hosts.tested).isEmpty();
    }

    /** As for a client that may only reach its instances through a proxy. */
    @Test
    void keepsTheChoiceAndAvoidsNothingIfAllInstancesRefuseTheTest() {
        assertThat(balancer.rewind().choose("POST")).isEqualTo(1);
        assertThat(List.of(instance(1), instance(2), instance(3))).noneMatch(balancer.connectivity::isRefusing);
    }

    @Test
    void keepsTheChoiceIfTheTestHasNoResult() {
        balancer.hosts.silent.add(1);
        balancer.hosts.accepting.add(2);

        assertThat(balancer.rewind().choose("POST")).isEqualTo(1);
    }

    @Test
    void testsAtMostSixteenInstancesForOneCall() {
        Balancer many = new Balancer(100);

        assertThat(many.choose("POST")).isEqualTo(1);
        assertThat(many.hosts.tested).hasSize(16).doesNotHaveDuplicates();
    }

    @Test
    void testsTheInstanceOfEveryWebSocket() {
        balancer.headers.setUpgrade("WebSocket");
        balancer.hosts.silent.add(1);
        assertThat(balancer.rewind().choose("GET")).isEqualTo(1);
        balancer.connectivity.answered(instance(1));

        balancer.hosts.silent.clear();
        balancer.hosts.accepting.add(2);

        assertThat(balancer.rewind().choose("GET")).isEqualTo(2);
    }

    @Test
    void avoidsKilledInstancesEvenIfTheyAreTheMajority() {
        balancer.hosts.killed.addAll(List.of("node-1", "node-2"));

        assertThat(balancer.rewind().choose("GET")).isEqualTo(3);
    }

    @Test
    void callsAllInstancesInTurnIfNoneIsBetter() {
        balancer.hosts.killed.addAll(List.of("node-1", "node-2", "node-3"));

        assertThat(Stream.generate(() -> balancer.choose("GET")).limit(6)).containsExactly(1, 2, 3, 1, 2, 3);
    }

    @Test
    void avoidsASuspectedInstanceInAnyChainUnlessItIsTheOnlyOneOffered() {
        Balancer two =
                new Balancer(ServiceInstanceListSuppliers.from("inventory", FakeHosts.suspected(1), instance(2)));
        Balancer one = new Balancer(ServiceInstanceListSuppliers.from("inventory", FakeHosts.suspected(1)));

        assertThat(two.choose("GET")).isEqualTo(2);
        assertThat(one.choose("GET")).isEqualTo(1);
    }
}
