package io.gossip.spring.boot.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.discovery.ServiceRegistration;
import io.gossip.discovery.ServiceTags;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.discovery.GossipDiscoveryClient;
import io.gossip.spring.boot.discovery.GossipDiscoveryClientAutoConfiguration;
import io.gossip.spring.boot.discovery.GossipDiscoveryEventsAutoConfiguration;
import io.gossip.spring.boot.internal.AvoidedInstances;
import io.gossip.spring.boot.internal.OverloadedZones;
import io.gossip.spring.boot.internal.OverloadedZones.Overload;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import io.gossip.spring.boot.loadbalancer.internal.BalancedServices;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.retry.GossipRetryAutoConfiguration;
import io.gossip.testing.RecordedLog;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.commons.util.UtilAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.util.LinkedMultiValueMap;
import reactor.core.publisher.Mono;

/** Keys and bounded zones, from the properties to the choice. The node is in the zone "a", and offers all instances itself. */
class RoutingTest {

    private static final String SERVICE = "order-service";
    private static final String BY_KEY = "gossip.loadbalancer.key-headers.order-service=X-Key";
    private static final String BOUNDED = "gossip.loadbalancer.zone-overload=1.25";
    private static final List<String> KEYS =
            IntStream.range(0, 40).mapToObj(i -> "商品-" + i).toList();

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    GossipAutoConfiguration.class,
                    UtilAutoConfiguration.class,
                    GossipDiscoveryClientAutoConfiguration.class,
                    GossipDiscoveryEventsAutoConfiguration.class,
                    GossipLoadBalancerAutoConfiguration.class,
                    GossipRetryAutoConfiguration.class,
                    CompositeDiscoveryClientAutoConfiguration.class,
                    LoadBalancerAutoConfiguration.class))
            .withPropertyValues("gossip.bind-port=0", "gossip.seeds=", "gossip.node-name=n", "gossip.zone=a");

    private ApplicationContext context;

    @ParameterizedTest
    @ValueSource(
            strings = {
                BY_KEY,
                "gossip.loadbalancer.key-headers.ORDER.SERVICE=' x-key '",
                "gossip.loadbalancer.keyHeaders.orderservice=X-KEY"
            })
    void aKeyGoesToTheOwnerThatTheNodeNamesInAnyZone(String property) {
        with(property, () -> {
            offer("", in("a"), in("b"), Map.of("zone", "c", "weight", "3"));

            assertThat(KEYS.stream().map(this::choose)).containsOnly(1, 2, 3).isEqualTo(owners());
            assertThat(KEYS.stream().map(key -> choose(" " + key + "\t"))).isEqualTo(owners());
        });
    }

    @Test
    void callsWithoutAKeyTakeTurnsInTheirZone() {
        with(BY_KEY, () -> {
            offer("", in("a"), in("a"), in("b"));

            assertThat(Stream.of(null, " ", "", null).map(this::choose)).containsExactlyInAnyOrder(1, 1, 2, 2);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"gossip.loadbalancer.key-headers.other=X-Key", "gossip.loadbalancer.key-headers.order-service="})
    void theHeaderMeansNothingToOtherServices(String property) {
        with(property, () -> {
            offer("", in("a"), in("a"));

            assertThat(List.of(choose("7"), choose("7"))).containsOnly(1, 2);
        });
    }

    @Test
    void aRepeatedCallGoesToTheInstanceThatWouldOwnTheKeyNext() {
        with(BY_KEY, () -> {
            offer("", in("a"), in("b"), in("c"), in("c"));
            List<String> keys = KEYS.stream().filter(key -> choose(key) == 4).toList();
            List<Integer> substitutes = keys.stream()
                    .map(key -> request(key, headers -> {}, Map.of(Attempts.ATTRIBUTE, new Attempts("GET"))))
                    .map(call -> List.of(port(call), port(call)).get(1))
                    .toList();

            offer("", in("a"), in("b"), in("c"));

            assertThat(keys.stream().map(this::choose)).isEqualTo(substitutes).contains(1, 2, 3);
        });
    }

    @Test
    void anUnhealthyOwnerGivesUpItsKeysUntilItRecovers() {
        with(BY_KEY, () -> {
            offer("", in("a"), in("b"), in("c"));
            List<Integer> before = owners();

            offer("", in("a"), in("b"), Map.of(SelfReport.UNHEALTHY, "true"));
            assertThat(KEYS.stream().map(this::choose)).containsOnly(1, 2).isEqualTo(owners());

            offer("", in("a"), in("b"), in("c"));
            assertThat(KEYS.stream().map(this::choose)).isEqualTo(before);
        });
    }

    @Test
    void aHeavyUnhealthyOwnerIsNoMajorityInAWeightedList() {
        runner.withPropertyValues(BY_KEY, "spring.cloud.loadbalancer.configurations=weighted")
                .run(started -> {
                    context = started;
                    offer("", in("a"), in("a"), in("a"), Map.of("weight", "4", SelfReport.UNHEALTHY, "true"));

                    assertThat(KEYS.stream().map(this::choose))
                            .containsOnly(1, 2, 3)
                            .isEqualTo(owners());
                });
    }

    @Test
    void aBlankZoneOfSpringCloudCountsAsNone() {
        with("spring.cloud.loadbalancer.zone= ", () -> {
            offer("", in("a"), in("b"));

            assertThat(choices()).containsOnly(1);
        });
    }

    @Test
    void aHintSelectsTheInstancesAndTheKeyOneOfThem() {
        with(BY_KEY, () -> {
            Map<String, String> canary = Map.of("hint", "new", SelfReport.HINTED_ONLY, "true");
            offer("", in("a"), in("b"), canary, canary);

            assertThat(KEYS.stream().map(this::choose)).containsOnly(1, 2).isEqualTo(owners());
            assertThat(KEYS.stream().map(key -> request(key, headers -> headers.set("X-SC-LB-Hint", "new"), Map.of())))
                    .allSatisfy(
                            call -> assertThat(List.of(port(call), port(call))).containsOnly(port(call)))
                    .extracting(this::port)
                    .containsOnly(3, 4);
        });
    }

    @Test
    void aKeyWhoseCallsAlwaysFailStaysWithItsOwnerAndCostsItNoOtherCall() {
        with(BY_KEY, () -> {
            offer("", in("a"), in("a"), in("a"));
            int owner = choose("poison");

            for (int i = 0; i < 100; i++) {
                call(null, 0);
                assertThat(call("poison", owner)).isEqualTo(owner);
            }

            assertThat(context.getBean(BalancedServices.class).all()).isEmpty();
        });
    }

    @Test
    void anOwnerThatThisCallerFindsFailingKeepsItsKeys() {
        with(BY_KEY, () -> {
            offer("", in("a"), in("a"), in("a"));

            for (int i = 0; i < 60; i++) {
                call(null, 1);
            }

            assertThat(context.getBean(BalancedServices.class).all()).hasSize(1);
            assertThat(KEYS.stream().map(this::choose)).contains(1).isEqualTo(owners());
        });
    }

    @Test
    void theBoundFollowsTheInstancesOfTheOwnServiceAndAMeterCountsWhatLeavesTheZone() {
        with(BOUNDED, () -> {
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            context.getBeansOfType(MeterBinder.class).values().forEach(binder -> binder.bindTo(meters));

            offer("ab", in("a"), in("b"));
            assertThat(choices()).containsOnly(1);

            offer("aa", in("a"), in("b"));
            int leaving = Collections.frequency(choices(), 2);
            assertThat(leaving).isBetween(73, 77);
            assertThat(meters.get("gossip.loadbalancer.crosszone")
                            .tag("target", SERVICE)
                            .functionCounter()
                            .count())
                    .isEqualTo(leaving);
        });
    }

    @Test
    void withoutTheBoundCallsStayInTheirZoneAndTheOverloadIsShown() {
        with(BY_KEY, () -> {
            offer("a", in("a"), in("b"), in("c"));

            assertThat(choices()).containsOnly(1);
            assertThat(context.getBean(OverloadedZones.class).overloads())
                    .containsExactly(new Overload(SERVICE, "a", 3));
        });
    }

    @Test
    void withTheBoundACallStillLeavesAnUnhealthyZoneThatAnotherChainPrefers() {
        runner.withPropertyValues(BOUNDED, "spring.cloud.loadbalancer.configurations=zone-preference")
                .run(started -> {
                    context = started;
                    offer("", in("b"), in("b"), Map.of("zone", "a", SelfReport.UNHEALTHY, "true"));

                    assertThat(choices()).containsOnly(1, 2);
                });
    }

    @Test
    void theSuppliersKeepTheStrictZoneForALoadBalancerOfTheApplication() {
        runner.withPropertyValues(BOUNDED, BY_KEY).run(started -> {
            context = started;
            offer("a", in("a"), in("b"));
            BalancedServices services = context.getBean(BalancedServices.class);
            List<ServiceInstance> all =
                    context.getBean(GossipDiscoveryClient.class).getInstances(SERVICE);

            ServiceInstanceListSupplier chain = DefaultChain.of(
                    () -> all, services.http(SERVICE, context.getBean(Connectivity.class), () -> "a"), "a");

            assertThat(chain.get(request("7", headers -> {}, Map.of())).blockFirst())
                    .containsExactly(all.get(0));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "zone-preference", "weighted"})
    void aFallbackGetsTheCallsWithAnyChainOfSuppliersAndRoutesThemByTheKeyOfItsService(String chain) {
        runner.withPropertyValues(
                        "gossip.loadbalancer.fallbacks.ORDER.SERVICE=' shop '",
                        BY_KEY,
                        "spring.cloud.loadbalancer.configurations=" + chain)
                .run(started -> {
                    context = started;
                    offer("bb");

                    var owners = context.getBean(GossipNode.class).keyOwners("shop");
                    assertThat(KEYS.stream().map(key -> call(key, 0)))
                            .containsOnly(100, 101)
                            .isEqualTo(KEYS.stream()
                                    .map(key ->
                                            owners.ownerOf(key).orElseThrow().port())
                                    .toList());

                    offer("bb", in("c"));
                    await().until(() -> choose(null) == 1);
                });
    }

    @Test
    void theInstancesOfAFallbackAreJudgedApart() {
        with("gossip.loadbalancer.fallbacks.order-service=shop", () -> {
            offer("bbb");

            assertThat(Stream.generate(() -> call(null, 100)).limit(30)).containsOnly(100, 101, 102);

            assertThat(context.getBean(AvoidedInstances.class).all())
                    .filteredOn(avoided -> avoided.reason().equals("failing"))
                    .extracting(AvoidedInstances.Avoided::service)
                    .containsExactly("order-service (fallback)");
        });
    }

    @Test
    void aServiceIsNotItsOwnFallbackIfTheNamesDifferOnlyInPunctuation() {
        with("gossip.loadbalancer.fallbacks.order-service=orderservice", () -> {
            BalancedServices services = context.getBean(BalancedServices.class);

            assertThat(services.grpc("order-service", () -> null).failover().fallbackName())
                    .isEqualTo("orderservice");
            assertThat(services.grpc("orderservice", () -> null).failover()).isNull();
        });
    }

    @Test
    void aFallbackNeverGetsCallsThatTheSuppliersOfItsServiceWouldKeepFromIt() {
        String fallback = "gossip.loadbalancer.fallbacks.order-service=shop";
        runner.withPropertyValues(fallback, "spring.cloud.loadbalancer.configurations=zone-preference")
                .run(started -> {
                    context = started;
                    offer("ab");
                    assertThat(choices()).containsOnly(100);
                });
        runner.withPropertyValues(
                        fallback, "spring.cloud.loadbalancer.clients.order-service.configurations=zone-preference")
                .run(started -> {
                    context = started;
                    offer("ab");
                    assertThat(response(request(null, headers -> {}, Map.of())).hasServer())
                            .isFalse();
                });
    }

    @Test
    void aCallThatHasFailedOverDoesNotFailOverAgain() {
        with("gossip.loadbalancer.fallbacks.order-service=shop", () -> {
            offer("a");

            assertThat(choose(null)).isEqualTo(100);
            assertThat(response(request(null, headers -> headers.set("gossip-failover", "true"), Map.of()))
                            .hasServer())
                    .isFalse();
        });
    }

    @Test
    void aNameGetsMetersOnceItHasHadAnInstance() {
        with(BY_KEY, () -> {
            MeterRegistry meters = new SimpleMeterRegistry();
            context.getBean("gossipLoadBalancerMeters", MeterBinder.class).bindTo(meters);
            assertThat(response(request(null, headers -> {}, Map.of())).hasServer())
                    .isFalse();
            assertThat(meters.getMeters()).isEmpty();

            offer("", in("a"));
            choose(null);
            assertThat(meters.getMeters()).hasSize(7);
        });
    }

    @Test
    void otherSpellingsOfANameWithAFallbackGetNoMeters() {
        with("gossip.loadbalancer.fallbacks.order-service=shop", () -> {
            offer("a");
            MeterRegistry meters = new SimpleMeterRegistry();
            context.getBean("gossipLoadBalancerMeters", MeterBinder.class).bindTo(meters);
            for (String name : List.of(SERVICE, "or-der-service", "Order.Service")) {
                Mono.from(context.getBean(LoadBalancerClientFactory.class)
                                .getInstance(name)
                                .choose())
                        .block();
            }

            assertThat(meters.getMeters())
                    .extracting(meter -> meter.getId().getTag("target"))
                    .containsOnly(SERVICE, SERVICE + " (fallback)");
        });
    }

    @Test
    void thePreferenceForTheSameInstanceOutlastsAWarmUpButNotAFailedHealthCheck() {
        with("spring.cloud.loadbalancer.configurations=same-instance-preference", () -> {
            offer("", Map.of("gossip-warmth", "10"), Map.of("gossip-warmth", "10"));
            int first = choose(null);
            for (String warmth : List.of("25", "50", "75", "100")) {
                offer("", Map.of("gossip-warmth", warmth), Map.of("gossip-warmth", warmth));
                context.publishEvent(new HeartbeatEvent(this, warmth));
                assertThat(choices()).containsOnly(first);
            }

            offer(
                    "",
                    Map.of("gossip-unhealthy", String.valueOf(first == 1)),
                    Map.of("gossip-unhealthy", String.valueOf(first == 2)));
            context.publishEvent(new HeartbeatEvent(this, "unhealthy"));
            assertThat(choices()).containsOnly(3 - first);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "gossip.zone=a, true, ''",
        "gossip.zone=a, false, key-headers",
        "gossip.zone=, true, zone-overload",
        "spring.cloud.loadbalancer.configurations=zone-preference, true, key-headers zone-overload"
    })
    void aSettingThatHasNoEffectSaysSoOnce(String property, boolean hasKeys, String settings) {
        runner.withPropertyValues(BY_KEY, BOUNDED, property).run(started -> {
            context = started;
            offer("", in("a"), in("b"));
            try (RecordedLog log = new RecordedLog()) {
                for (int call = 0; call < 300; call++) {
                    choose(hasKeys && call % 50 == 49 ? "42" : null);
                }
                assertThat(log.messages().stream()
                                .filter(line -> line.contains("does not work for the calls to order-service"))
                                .map(line -> line.substring("gossip.loadbalancer.".length(), line.indexOf(' ')))
                                .collect(Collectors.joining(" ")))
                        .isEqualTo(settings);
            }
        });
    }

    private void with(String property, Runnable test) {
        runner.withPropertyValues(property).run(started -> {
            context = started;
            test.run();
        });
    }

    private static Map<String, String> in(String zone) {
        return Map.of("zone", zone);
    }

    /** @param callers a letter for the zone of each instance of the node's first service */
    @SafeVarargs
    private void offer(String callers, Map<String, String>... instances) {
        List<ServiceRegistration> all = new ArrayList<>();
        callers.chars()
                .forEach(zone -> all.add(
                        new ServiceRegistration("shop", 100 + all.size(), false, null, in(Character.toString(zone)))));
        for (int i = 0; i < instances.length; i++) {
            all.add(new ServiceRegistration(SERVICE, i + 1, false, null, instances[i]));
        }
        context.getBean(GossipNode.class)
                .serf()
                .setTags(ServiceTags.toTags(all, Map.of()))
                .join();
    }

    private List<Integer> owners() {
        var owners = context.getBean(GossipNode.class).keyOwners(SERVICE);
        return KEYS.stream()
                .map(key -> owners.ownerOf(key).orElseThrow().port())
                .toList();
    }

    private List<Integer> choices() {
        return Stream.generate(() -> choose(null)).limit(200).toList();
    }

    private int choose(String key) {
        return port(request(key, headers -> {}, Map.of()));
    }

    /** Reports the call as Spring Cloud does, and returns its port. */
    private int call(String key, int failingPort) {
        Request<Object> call = request(key, headers -> {}, Map.of());
        Response<ServiceInstance> chosen = response(call);
        int port = chosen.getServer().getPort();
        CallResults results = context.getBean(LoadBalancerClientFactory.class).getInstance(SERVICE, CallResults.class);
        results.onStartRequest(call, chosen);
        results.onComplete(
                port == failingPort
                        ? new CompletionContext<>(
                                CompletionContext.Status.FAILED, new IllegalStateException(), call, chosen)
                        : new CompletionContext<>(CompletionContext.Status.SUCCESS, call, chosen));
        return port;
    }

    private int port(Request<?> call) {
        return response(call).getServer().getPort();
    }

    private Response<ServiceInstance> response(Request<?> call) {
        return Mono.from(context.getBean(LoadBalancerClientFactory.class)
                        .getInstance(SERVICE)
                        .choose(call))
                .block();
    }

    private static Request<Object> request(String key, Consumer<HttpHeaders> further, Map<String, Object> attributes) {
        HttpHeaders headers = new HttpHeaders();
        if (key != null) {
            headers.set("X-Key", key);
        }
        further.accept(headers);
        return new DefaultRequest<>(new RequestDataContext(
                new RequestData(
                        HttpMethod.GET,
                        URI.create("http://" + SERVICE),
                        headers,
                        new LinkedMultiValueMap<>(),
                        new HashMap<>(attributes)),
                "default"));
    }
}
