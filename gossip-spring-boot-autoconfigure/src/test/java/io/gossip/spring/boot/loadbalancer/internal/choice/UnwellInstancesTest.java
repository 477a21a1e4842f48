package io.gossip.spring.boot.loadbalancer.internal.choice;

import static io.gossip.spring.boot.loadbalancer.internal.FakeHosts.instance;
import static java.util.function.Function.identity;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gossip.spring.boot.internal.AvoidedInstances.Avoided;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.HintBasedServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RequestBasedStickySessionServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.WeightedServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;

/** Health, weights and canaries, together with Spring Cloud's own suppliers. */
class UnwellInstancesTest {

    private static final Map<String, String> UNHEALTHY = Map.of(SelfReport.UNHEALTHY, "true");

    private int failing;
    private int slow;
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.gossip.spring.boot.loadbalancer");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void readTheLog() {
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void restoreTheLog() {
        logger.detachAppender(log);
        logger.setLevel(null);
    }

    @Test
    void avoidsUnhealthyInstancesUnlessMostAre() {
        assertThat(shares(plain(instance(1, UNHEALTHY), instance(2)), 30)).isEqualTo(Map.of(2, 30L));

        Balancer most = plain(instance(1), instance(2), instance(3));
        shares(most, 600);
        most.members = List.of(instance(1, UNHEALTHY), instance(2, UNHEALTHY), instance(3));
        assertThat(shares(most, 30)).isEqualTo(Map.of(1, 10L, 2, 10L, 3, 10L));
    }

    @Test
    void callsAnUnhealthyInstanceIfTheRestCannotCope() {
        Balancer balancer = plain(instance(1, UNHEALTHY), instance(2));
        shares(balancer, 50);

        failing = 2;

        assertThat(shares(balancer, 2)).containsOnlyKeys(2);
        assertThat(shares(balancer, 4)).containsOnlyKeys(1, 2);
        assertThat(log.list.toString()).containsOnlyOnce("Calling the unhealthy instances of inventory for a while");
    }

    @Test
    void neverGivesAnInstanceMoreThanTwiceItsWeightForASlowOne() {
        Balancer balancer = balancer(true, UnaryOperator.identity(), weighing(1, "4"), weighing(2, "1"));
        shares(balancer, 100);

        slow = 1;

        assertThat(shares(balancer, 500)).containsEntry(2, 100L);
    }

    @Test
    void saysOnceWhyAnInstanceIsAvoidedAndWhenItReturns() {
        Balancer balancer = plain(instance(1), instance(2), instance(3));
        failing = 2;
        shares(balancer, 1000);
        assertThat(balancer.service.avoided())
                .extracting(Avoided::address, Avoided::reason)
                .containsExactly(tuple("127.0.0.1:2", "failing"));

        failing = 0;
        shares(balancer, 3000);

        assertThat(balancer.service.avoided()).isEmpty();
        assertThat(log.list.toString())
                .containsOnlyOnce("Avoiding the instance 127.0.0.1:2 of inventory: its calls fail")
                .containsOnlyOnce("Calling the instance 127.0.0.1:2 of inventory again; it was avoided as failing");
    }

    @Test
    void oneErrorConfirmsAReportUnlessMostInstancesReportErrors() {
        Map<String, String> reporting = Map.of(SelfReport.FAILING, "true");
        Balancer one = plain(instance(1), instance(2), instance(3));
        Balancer most = plain(instance(1), instance(2), instance(3));
        shares(one, 30);
        shares(most, 30);

        one.members = List.of(instance(1, reporting), instance(2), instance(3));
        most.members = List.of(instance(1, reporting), instance(2, reporting), instance(3));
        failing = 1;

        assertThat(shares(one, 30)).containsEntry(1, 1L);
        assertThat(shares(most, 30)).containsEntry(1, 5L);
    }

    @Test
    void forgetsASickInstanceThatHasLeft() {
        Balancer balancer = plain(instance(1), instance(2), instance(3));
        failing = 2;
        shares(balancer, 30);

        balancer.members = List.of(instance(1), instance(3));

        assertThat(balancer.service.avoided()).isEmpty();
    }

    @Test
    void aTrialWaitsForAnIdempotentCall() {
        Balancer balancer = plain(instance(1), instance(2));
        failing = 2;
        shares(balancer, 60); // it rests for 20 turns
        balancer.hosts.pass(Duration.ofSeconds(2));

        assertThat(Stream.generate(() -> balancer.choose("POST")).limit(4)).containsOnly(1);
        assertThat(Stream.generate(() -> balancer.choose("GET")).limit(4)).containsOnlyOnce(2);
    }

    @Test
    void followsWeightsOnlyIfAskedTo() {
        ServiceInstance[] all = {weighing(1, "3"), weighing(2, " 1 "), weighing(3, "0"), weighing(4, "heavy")};

        assertThat(shares(balancer(true, UnaryOperator.identity(), all), 100))
                .isEqualTo(Map.of(1, 60L, 2, 20L, 4, 20L));
        assertThat(shares(plain(all), 100)).isEqualTo(Map.of(1, 25L, 2, 25L, 3, 25L, 4, 25L));
    }

    @Test
    void doesNotApplyWeightsTwice() {
        Balancer balancer =
                balancer(true, WeightedServiceInstanceListSupplier::new, weighing(1, "3"), weighing(2, "1"));

        assertThat(shares(balancer, 100)).isEqualTo(Map.of(1, 75L, 2, 25L));
    }

    @Test
    void openCallsDoNotChangeTheSharesInSpringsWeightedChain() {
        Balancer balancer =
                balancer(false, WeightedServiceInstanceListSupplier::new, weighing(1, "3"), weighing(2, "1"));
        shares(balancer, 100);
        keepBusy(balancer, 1);

        assertThat(shares(balancer, 4)).isEqualTo(Map.of(1, 3L, 2, 1L));
    }

    @Test
    void aStickySessionStaysWithABusyInstanceThatNewSessionsPass() {
        LoadBalancerClientFactory factory = mock();
        when(factory.getProperties(any())).thenReturn(new LoadBalancerProperties());
        Balancer balancer = balancer(
                false,
                all -> new RequestBasedStickySessionServiceInstanceListSupplier(all, factory),
                instance(1),
                instance(2));
        shares(balancer, 100);
        keepBusy(balancer, 1);
        assertThat(List.of(balancer.choose("GET"), balancer.choose("GET"))).containsOnly(2);

        balancer.cookies.add("sc-lb-instance-id", "i1");
        assertThat(List.of(balancer.choose("GET"), balancer.choose("GET"))).containsOnly(1);
    }

    private static void keepBusy(Balancer balancer, int port) {
        balancer.service.started(instance(port), new Object(), false);
    }

    @Test
    void avoidsASickInstanceInSpringsWeightedChain() {
        Balancer balancer =
                balancer(false, WeightedServiceInstanceListSupplier::new, weighing(1, "3"), weighing(2, "2"));
        failing = 1;

        assertThat(shares(balancer, 500).get(1)).isLessThan(20);
    }

    @Test
    void givesAColdInstanceAPartOfItsShareUnlessAllAreCold() {
        Map<String, String> cold = Map.of(SelfReport.WARMTH, "25");

        assertThat(shares(plain(instance(1, cold), instance(2)), 100)).isEqualTo(Map.of(1, 20L, 2, 80L));
        assertThat(shares(plain(instance(1, cold), instance(2, cold)), 100)).isEqualTo(Map.of(1, 50L, 2, 50L));
    }

    @Test
    void aCanaryGetsOnlyCallsThatAskForItEvenIfTheOthersAreSick() {
        Balancer balancer = plain(instance(1, Map.of(SelfReport.HINTED_ONLY, "true", "hint", "new")), instance(2));
        failing = 2;
        assertThat(shares(balancer, 100)).containsOnlyKeys(2);

        balancer.headers.set("X-SC-LB-Hint", "new");
        assertThat(shares(balancer, 100)).containsKey(1);
    }

    /** Instances with ports above 10 are slow. */
    @Test
    void doesNotCompareTheInstancesOfAHintWithOthers() {
        ServiceInstance[] all = {
            instance(1, Map.of("hint", "pages")),
            instance(2, Map.of("hint", "pages")),
            instance(3, Map.of("hint", "pages")),
            instance(11, Map.of("hint", "reports")),
            instance(12, Map.of("hint", "reports"))
        };
        LoadBalancerClientFactory factory = mock();
        Balancer balancer = balancer(false, list -> new HintBasedServiceInstanceListSupplier(list, factory), all);

        for (int round = 0; round < 50; round++) {
            balancer.headers.set("X-SC-LB-Hint", "pages");
            shares(balancer, 18);
            balancer.headers.set("X-SC-LB-Hint", "reports");
            assertThat(shares(balancer, 4)).hasSize(2);
            assertThat(balancer.service.avoided()).isEmpty();
        }
    }

    @Test
    void aSickZoneSpillsOver() {
        Balancer balancer = balancer(
                false,
                all -> new ZonePreferenceServiceInstanceListSupplier(all, new LoadBalancerZoneConfig("near")),
                instance(1, Map.of("zone", "near")),
                instance(2, Map.of("zone", "far")));
        assertThat(shares(balancer, 100)).containsOnlyKeys(1);

        failing = 1;

        assertThat(shares(balancer, 500).get(1)).isLessThan(20);
        assertThat(log.list.toString()).containsOnlyOnce("Calling inventory in all zones for a while");
    }

    @Test
    void aSessionStaysWithASickInstance() {
        LoadBalancerClientFactory factory = mock();
        when(factory.getProperties(any())).thenReturn(new LoadBalancerProperties());
        Balancer balancer = balancer(
                false,
                all -> new RequestBasedStickySessionServiceInstanceListSupplier(all, factory),
                instance(1),
                instance(2));
        shares(balancer, 100);
        slow = 1;
        shares(balancer, 10);
        assertThat(balancer.service.avoided()).extracting(Avoided::reason).containsExactly("slow");

        balancer.cookies.add("sc-lb-instance-id", "i1");
        assertThat(shares(balancer, 5)).containsOnlyKeys(1);

        failing = 1;
        assertThat(shares(balancer, 50)).containsOnlyKeys(1);
    }

    private static ServiceInstance weighing(int port, String weight) {
        return instance(port, Map.of("weight", weight));
    }

    private static Balancer plain(ServiceInstance... instances) {
        return balancer(false, UnaryOperator.identity(), instances);
    }

    private static Balancer balancer(
            boolean useWeights, UnaryOperator<ServiceInstanceListSupplier> chain, ServiceInstance... instances) {
        Balancer balancer =
                new Balancer(chain.apply(ServiceInstanceListSuppliers.from("inventory", instances)), useWeights);
        balancer.members = List.of(instances);
        return balancer;
    }

    /** Makes calls one after another, and counts them by port. */
    private Map<Integer, Long> shares(Balancer balancer, int calls) {
        return Stream.generate(() -> {
                    int port = balancer.choose("GET");
                    Object call = new Object();
                    balancer.service.detector().started(InstanceAddress.of(instance(port)), call);
                    balancer.hosts.pass(Duration.ofMillis(port == slow || port > 10 ? 300 : 10));
                    balancer.service.ended(call, port == failing ? Outcome.FAILED : Outcome.SUCCEEDED);
                    return port;
                })
                .limit(calls)
                .collect(groupingBy(identity(), counting()));
    }
}
