package io.gossip.spring.boot.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.gossip.spring.boot.GossipProperties.Loadbalancer;
import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Zones;
import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.EquivalentAddressGroup;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;

class GossipNameResolverTest {

    private final List<String> asked = new ArrayList<>();
    private List<ServiceInstance> instances = List.of();
    private final List<String> probed = new ArrayList<>();
    private Loadbalancer settings = new Loadbalancer(true, true, true);
    private final Deque<Runnable> blocking = new ArrayDeque<>();
    private final List<StatusOr<List<EquivalentAddressGroup>>> answers = new ArrayList<>();

    private Failover fallback;

    /** The results of connection tests by host; other hosts accept. */
    private final Map<String, Result> hosts = new HashMap<>();

    private final List<String> tested = new ArrayList<>();

    /** Ends the connection tests. */
    private Executor network = Runnable::run;

    private Supplier<ChannelReach> reaches = this::reach;

    private long now;
    private final ChannelCalls calls = new ChannelCalls(() -> now);
    private final Map<Integer, Status> results = new HashMap<>();
    private final Set<Integer> slow = new HashSet<>();
    private final Set<Integer> streaming = new HashSet<>();
    private int turn;
    private IntFunction<String> methods = call -> "Billing/Pay";
    private final Deque<Runnable> timers = new ArrayDeque<>();

    private final GossipNameResolverProvider provider = new GossipNameResolverProvider(
            Services::new,
            () -> settings,
            this::noZones,
            any -> fallback,
            () -> this.reaches.get(),
            probed::add,
            () -> now);

    @Test
    void returnsOnlyInstancesWithAValidGrpcPort() {
        instances = List.of(
                instance("10.0.0.1", Map.of("gRPC_port", "9090")),
                instance("[fd00::1]", Map.of("grpc_port", "9091")),
                instance("10.0.0.3", Map.of()),
                instance("10.0.0.4", Map.of("gRPC_port", "http")),
                instance("10.0.0.5", Map.of("gRPC_port", "70000")));

        start("gossip:///billing");

        assertThat(addresses()).containsExactly("10.0.0.1:9090", "fd00:0:0:0:0:0:0:1:9091");
    }

    @Test
    void updatesTheAddressesWhenAServiceChanges() {
        instances = List.of(instance("10.0.0.1", Map.of("gRPC_port", "9090")));
        NameResolver resolver = start("gossip:///billing");

        instances = List.of(instance("10.0.0.2", Map.of("gRPC_port", "9090")));
        heartbeat();
        assertThat(addresses()).containsExactly("10.0.0.2:9090");

        resolver.shutdown();
        heartbeat();
        assertThat(answers).hasSize(2);
        assertThat(asked).hasSize(2);
    }

    @Test
    void avoidsSuspectedInstancesWhileOthersOfferGrpc() {
        ServiceInstance one = instance("10.0.0.1", Map.of("gRPC_port", "9090"));
        ServiceInstance web = instance("10.0.0.2", Map.of());
        ServiceInstance suspected = new GossipServiceInstance(new io.gossip.discovery.ServiceInstance(
                "id", "billing", "10.0.0.3", 8080, false, Map.of("gRPC_port", "9090"), "node-3", true));

        instances = List.of(one, suspected);
        start("gossip:///billing");
        assertThat(addresses()).containsExactly("10.0.0.1:9090");

        instances = List.of(web, web, suspected);
        heartbeat();
        assertThat(addresses()).containsExactly("10.0.0.3:9090");

        instances = List.of(one, suspected);
        settings = new Loadbalancer(false, true, true);
        start("gossip:///billing");
        assertThat(addresses()).containsExactly("10.0.0.1:9090", "10.0.0.3:9090");
    }

    @Test
    void avoidsUnhealthyInstancesUnlessMostAre() {
        instances = List.of(reporting(1, SelfReport.UNHEALTHY), member(2), member(3));
        start("gossip:///billing");
        assertThat(addresses()).containsExactly("10.0.0.2:9090", "10.0.0.3:9090");

        instances = List.of(reporting(1, SelfReport.UNHEALTHY), reporting(2, SelfReport.UNHEALTHY), member(3));
        heartbeat();
        assertThat(addresses()).hasSize(3);
    }

    @Test
    void neverCallsAnInstanceThatTakesOnlyHintedCalls() {
        instances = List.of(reporting(1, SelfReport.HINTED_ONLY), reporting(2, SelfReport.UNHEALTHY));
        start("gossip:///billing");
        assertThat(addresses()).containsExactly("10.0.0.2:9090");

        instances = List.of(reporting(1, SelfReport.HINTED_ONLY));
        heartbeat();
        assertThat(problem()).isEqualTo("All instances of the service 'billing' take only calls with a hint");
    }

    @Test
    void avoidsAnInstanceThatReportsErrorsOnlyAfterAnErrorOfItsOwn() {
        instances = List.of(reporting(1, SelfReport.FAILING), member(2));
        startWithResults();
        for (Status harmless : List.of(Status.NOT_FOUND, Status.CANCELLED)) {
            results.put(1, harmless);
            assertThat(shares(20)).isEqualTo(Map.of(1, 10, 2, 10));
        }

        results.put(1, Status.DEADLINE_EXCEEDED);
        assertThat(shares(100)).containsEntry(1, 1);

        results.clear();
        instances = List.of(member(1), member(2));
        heartbeat();
        assertThat(shares(100)).containsEntry(1, 50);
        assertThat(timers).isEmpty();
    }

    @Test
    void avoidsInstancesThatMissTheirDeadlinesOrAreSlowWithoutAReport() {
        instances = List.of(member(1), member(2), member(3), member(4));
        startWithResults();
        shares(100);
        results.put(1, Status.DEADLINE_EXCEEDED);
        slow.add(2);

        assertThat(shares(1_000)).extractingByKeys(1, 2).allMatch(calls -> calls <= 15);
    }

    @Test
    void streamsThatStayOpenShowThatTheirInstanceWorks() {
        instances = List.of(member(1), member(2));
        startWithResults();
        streaming.add(2);
        results.put(1, Status.INTERNAL);

        assertThat(shares(200).get(1)).isLessThan(15);
    }

    /** The channel's order of turns is fixed. */
    @Test
    void doesNotAvoidAnInstanceThatGetsAllCallsOfAMethodThatFails() {
        instances = List.of(member(1), member(2));
        methods = call -> call % 2 == 0 ? "Billing/Pay" : "Billing/Refund";
        startWithResults();
        results.put(1, Status.INTERNAL);

        assertThat(shares(200).values()).containsOnly(100);
    }

    @Test
    void findsAFailingInstanceAmongTheCallsOfManyMethods() {
        instances = List.of(member(1), member(2));
        methods = call -> "Billing/Method" + call % 11;
        startWithResults();
        shares(100);
        results.put(1, Status.INTERNAL);

        assertThat(shares(1_000).get(1)).isLessThan(30);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ignoresErrorsIfAskedToForAllServicesOrForThisOne(boolean all) {
        settings = new Loadbalancer(true, true, true, !all, false, all ? List.of() : List.of("Billing"));
        instances = List.of(reporting(1, SelfReport.FAILING), member(2));
        startWithResults();
        results.put(1, Status.INTERNAL);

        assertThat(shares(100)).containsEntry(1, 50);
    }

    @Test
    void triesAFailingInstanceAgainAlthoughItsReportStays() {
        instances = List.of(reporting(1, SelfReport.FAILING), member(2));
        startWithResults();
        shares(20);
        results.put(1, Status.UNKNOWN);

        assertThat(shares(6_000).get(1)).as("calls in a minute").isBetween(3, 13);

        results.clear();
        shares(2_200);
        assertThat(shares(100)).containsEntry(1, 50);
    }

    @Test
    void aTrialLastsUntilACallHasEnded() {
        instances = List.of(reporting(1, SelfReport.FAILING), member(2), member(3));
        startWithResults();
        results.put(1, Status.UNKNOWN);
        shares(30);
        assertThat(addresses()).hasSize(2);

        // The trial begins at a random time.
        for (int second = 0; second < 21 && addresses().size() == 2; second++) {
            pass(1_000);
        }
        heartbeat();

        assertThat(addresses()).hasSize(3);
        assertThat(shares(100)).containsEntry(1, 1);
    }

    @Test
    void neverAvoidsMoreThanHalfForErrors() {
        instances = List.of(reporting(1, SelfReport.FAILING), reporting(2, SelfReport.UNHEALTHY), member(3));
        startWithResults();
        shares(20);
        results.put(1, Status.UNKNOWN);
        shares(10);

        assertThat(shares(100))
                .as("the worse one is avoided")
                .extractingByKeys(2, 3)
                .allMatch(calls -> calls >= 48);
    }

    @Test
    @Tag("slow")
    void callsAnUnhealthyInstanceForAWhileIfTheRestCannotCope() {
        instances = List.of(reporting(1, SelfReport.UNHEALTHY), member(2));
        startWithResults();
        shares(50);

        results.put(2, Status.RESOURCE_EXHAUSTED);
        assertThat(shares(2)).containsOnlyKeys(2);
        assertThat(shares(2)).containsOnlyKeys(1, 2);

        results.clear();
        shares(2_100);
        assertThat(shares(10)).containsOnlyKeys(2);
    }

    @Test
    void repeatsTheSameAddressesOnlyOnRefresh() {
        instances = List.of(member(1));
        NameResolver resolver = start("gossip:///billing");
        heartbeat();
        assertThat(answers).hasSize(1);

        resolver.refresh();
        runBlocking();
        assertThat(answers).hasSize(2);
    }

    @Test
    void failsOverFromAnUnhealthyInstanceOnceTheFallbackAcceptsConnections() {
        hosts.put("10.1.0.1", Result.REFUSED);
        fallback = new Failover("billing", "billing-west", settings, () -> now);
        instances = List.of(reporting(1, "gossip-unhealthy"));
        startWithResults();
        assertThat(addresses()).containsExactly("10.0.0.1:9090");

        hosts.clear();
        pass(1_000);
        runBlocking();

        assertThat(addresses()).containsExactly("10.1.0.1:9090");
    }

    /** The plain alternative gives gRPC all addresses, and so reaches any instance that accepts connections. */
    @Test
    void aChannelAlwaysGetsAnInstanceThatAcceptsConnectionsAndAHealthyOneIfItCan() {
        for (int seed = 0; seed < 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int count = random.nextInt(2, 5);
            List<ServiceInstance> all = new ArrayList<>(
                    IntStream.range(0, count).mapToObj(this::member).toList());
            Deque<Runnable> tests = new ArrayDeque<>();
            network = tests::add;
            hosts.clear();
            timers.clear();
            instances = List.copyOf(all);
            NameResolver resolver = startWithResults();
            for (int step = 0; step < 30; step++) {
                int number = random.nextInt(count);
                if (random.nextBoolean()) {
                    all.set(number, random.nextBoolean() ? member(number) : reporting(number, SelfReport.UNHEALTHY));
                    instances = List.copyOf(all);
                    heartbeat();
                } else {
                    hosts.put("10.0.0." + number, List.of(Result.values()).get(random.nextInt(Result.values().length)));
                    refreshIfAConnectionFails(resolver);
                }
                if (random.nextBoolean()) {
                    continue; // the next change overtakes the tests
                }
                runAll(tests);
                refreshIfAConnectionFails(resolver);
                runAll(tests);
                pass(1_000);
                runAll(tests);

                String situation = "seed %d, step %d: %s, %s".formatted(seed, step, all, hosts);
                List<ServiceInstance> accepting =
                        all.stream().filter(any -> accepts(any.getHost())).toList();
                List<ServiceInstance> called = accepting.stream()
                        .filter(any -> addresses().contains(any.getHost() + ":9090"))
                        .toList();
                assertThat(called.isEmpty()).as(situation).isEqualTo(accepting.isEmpty());
                if (2 * all.stream().filter(SelfReport::isUnhealthy).count() <= count
                        && !accepting.stream().allMatch(SelfReport::isUnhealthy)) {
                    assertThat(called).as(situation).noneMatch(SelfReport::isUnhealthy);
                }
            }
            resolver.shutdown();
        }
    }

    @Test
    void testsConnectionsOnlyIfItLeavesOutAnInstanceAndAgainAfterALoss() {
        instances = List.of(member(1), member(2));
        NameResolver resolver = startWithResults();
        assertThat(tested).isEmpty();

        instances = List.of(member(1), reporting(2, SelfReport.UNHEALTHY));
        heartbeat();
        pass(10_000);
        assertThat(tested).containsExactly("10.0.0.1");

        resolver.refresh();
        runBlocking();
        assertThat(tested).hasSize(2);
    }

    @Test
    void silentInstancesDoNotHideTheHealthyOnesAfterThem() {
        instances = IntStream.range(0, 12)
                .mapToObj(number -> number < 11 ? member(number) : reporting(number, SelfReport.UNHEALTHY))
                .toList();
        IntStream.range(0, 4).forEach(number -> hosts.put("10.0.0." + number, Result.UNKNOWN));
        startWithResults();

        IntStream.range(0, 10).forEach(second -> pass(1_000));

        assertThat(addresses()).hasSize(11).doesNotContain("10.0.0.11:9090");
    }

    @Test
    void avoidsUnhealthyInstancesInASpringTestThatMayNotTestTheirHosts() {
        reaches = () -> ChannelReach.of(new ConnectionTests(true), settings);
        instances = List.of(member(1), reporting(2, SelfReport.UNHEALTHY));

        start("gossip:///billing");

        assertThat(addresses()).containsExactly("10.0.0.1:9090");
    }

    /** As gRPC does, for the addresses that it has. */
    private void refreshIfAConnectionFails(NameResolver resolver) {
        if (!addresses().stream().allMatch(address -> accepts(address.replace(":9090", "")))) {
            resolver.refresh();
            runBlocking();
        }
    }

    private boolean accepts(String host) {
        return hosts.getOrDefault(host, Result.ACCEPTED) == Result.ACCEPTED;
    }

    private ChannelReach reach() {
        return new ChannelReach(
                address -> {
                    tested.add(address.host());
                    Result result = hosts.getOrDefault(address.host(), Result.ACCEPTED);
                    return CompletableFuture.supplyAsync(() -> result, network);
                },
                address -> false);
    }

    private NameResolver startWithResults() {
        ScheduledExecutorService scheduler = mock();
        when(scheduler.schedule(any(Runnable.class), anyLong(), any())).thenAnswer(call -> {
            timers.add(call.getArgument(0));
            return mock(ScheduledFuture.class);
        });
        NameResolver.Args args = args().setArg(ChannelCalls.KEY, calls)
                .setScheduledExecutorService(scheduler)
                .build();
        NameResolver resolver = provider.newNameResolver(URI.create("gossip:///billing"), args);
        resolver.start(new Answers());
        runBlocking();
        return resolver;
    }

    /** Calls the current addresses in turn, and counts the calls by the number of their instance. */
    private Map<Integer, Integer> shares(int count) {
        Map<Integer, Integer> shares = new HashMap<>();
        for (int call = 0; call < count; call++) {
            List<EquivalentAddressGroup> groups =
                    answers.get(answers.size() - 1).getValue();
            InetSocketAddress address = (InetSocketAddress)
                    groups.get(turn++ % groups.size()).getAddresses().get(0);
            int number = address.getAddress().getAddress()[3];
            ClientStreamTracer attempt = calls.tracers(methods.apply(turn))
                    .newClientStreamTracer(
                            ClientStreamTracer.StreamInfo.newBuilder().build(), new Metadata());
            attempt.streamCreated(
                    Attributes.newBuilder()
                            .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, address)
                            .build(),
                    new Metadata());
            pass(slow.contains(number) ? 300 : 10);
            if (streaming.contains(number)) {
                attempt.inboundMessage(0);
            } else {
                attempt.streamClosed(results.getOrDefault(number, Status.OK));
            }
            runBlocking();
            shares.merge(number, 1, Integer::sum);
        }
        return shares;
    }

    /** Runs a timer at each full second. */
    private void pass(int millis) {
        for (int passed = 0; passed < millis; passed += 10) {
            now += TimeUnit.MILLISECONDS.toNanos(10);
            if (now % TimeUnit.SECONDS.toNanos(1) == 0 && !timers.isEmpty()) {
                timers.remove().run();
            }
        }
    }

    private static ServiceInstance reporting(int number, String report) {
        return instance("10.0.0." + number, Map.of("gRPC_port", "9090", report, "true"));
    }

    @Test
    void probesMembersOfTheServiceWhenAConnectionIsLost() {
        instances = IntStream.range(0, 30).mapToObj(this::member).toList();
        NameResolver resolver = start("gossip:///billing");
        assertThat(probed).isEmpty();

        resolver.refresh();
        assertThat(probed)
                .hasSize(GossipNameResolver.MOST_PROBES)
                .doesNotHaveDuplicates()
                .allMatch(name -> name.startsWith("node-"));
    }

    private ServiceInstance member(int number) {
        return new GossipServiceInstance(new io.gossip.discovery.ServiceInstance(
                "id" + number,
                "billing",
                "10.0.0." + number,
                8080,
                false,
                Map.of("gRPC_port", "9090"),
                "node-" + number,
                false));
    }

    @Test
    void reportsWhyThereIsNoAddressAndRecovers() {
        start("gossip:///billing");
        assertThat(problem()).contains("No instance of the service 'billing' is known");

        instances = List.of(instance("10.0.0.1", Map.of()));
        heartbeat();
        assertThat(problem()).contains("No instance of the service 'billing' offers gRPC", "gRPC_port");

        instances = List.of(instance("[no address]", Map.of("gRPC_port", "9090")));
        heartbeat();
        assertThat(problem()).contains("No host of the service 'billing' can be resolved");

        instances = null;
        heartbeat();
        assertThat(problem()).contains("The instances of the service 'billing' could not be looked up");

        instances = List.of(instance("10.0.0.1", Map.of("gRPC_port", "9090")));
        heartbeat();
        assertThat(addresses()).containsExactly("10.0.0.1:9090");
    }

    @Test
    void takesBackTheAddressOfTheLastInstanceWhenItIsWithdrawn() {
        for (List<ServiceInstance> remaining : List.of(
                List.<ServiceInstance>of(),
                List.of(instance("10.0.0.1", Map.of())),
                List.of(instance("[no address]", Map.of("gRPC_port", "9090"))))) {
            instances = List.of(member(1));
            NameResolver resolver = start("gossip:///billing");
            answers.clear();

            instances = remaining;
            heartbeat();
            assertThat(answers).hasSize(2);
            assertThat(answers.get(0).getValue())
                    .flatExtracting(EquivalentAddressGroup::getAddresses)
                    .singleElement()
                    .matches(address -> ((InetSocketAddress) address).isUnresolved());
            assertThat(problem()).contains("billing");

            resolver.refresh();
            runBlocking();
            assertThat(answers).hasSize(3);
            assertThat(probed).isEmpty();
            resolver.shutdown();
        }
    }

    @Test
    void takesBackNoAddressWhileTheRegistryIsDown() {
        instances = List.of(member(1));
        start("gossip:///billing");

        instances = null;
        heartbeat();
        assertThat(answers).extracting(StatusOr::hasValue).containsExactly(true, false);
    }

    @Test
    void repeatsAnErrorOnlyOnRefresh() {
        NameResolver resolver = start("gossip:///billing");

        heartbeat();
        assertThat(answers).hasSize(1);

        resolver.refresh();
        runBlocking();
        assertThat(answers).hasSize(2);
    }

    @Test
    void ignoresAnOutdatedLookup() {
        instances = List.of(instance("10.0.0.1", Map.of("gRPC_port", "9090")));
        provider.newNameResolver(URI.create("gossip:///billing"), args().build())
                .start(new Answers());
        provider.onApplicationEvent(new HeartbeatEvent(this, 1));
        Runnable slow = blocking.remove();

        runBlocking();
        slow.run();

        assertThat(answers).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip:///billing", "gossip://billing", "gossip:billing", "GOSSIP:///billing/"})
    void acceptsTheUsualSpellingsOfATarget(String target) {
        assertThat(start(target).getServiceAuthority()).isEqualTo("billing");
        assertThat(asked).containsExactly("billing");
    }

    @Test
    void encodesTheAuthority() {
        assertThat(start("gossip:///order%20service").getServiceAuthority()).isEqualTo("order%20service");
        assertThat(asked).containsExactly("order service");
    }

    @Test
    void rejectsATargetWithoutAService() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> start("gossip:///"))
                .withMessageContaining("gossip:///billing");
    }

    @Test
    void ignoresOtherSchemes() {
        assertThat(provider.newNameResolver(URI.create("dns:///billing"), args().build()))
                .isNull();
    }

    @Test
    void usesTheContextOfTheChannel() {
        GossipNameResolverProvider oldest = new GossipNameResolverProvider(
                () -> {
                    throw new AssertionError("another context");
                },
                () -> settings,
                this::noZones,
                any -> null,
                this::reach,
                probed::add,
                () -> now);

        NameResolver resolver = oldest.newNameResolver(
                URI.create("gossip:///billing"),
                args().setArg(GossipNameResolverProvider.OWNER, provider).build());
        resolver.start(new Answers());
        runBlocking();

        assertThat(asked).containsExactly("billing");
    }

    private Zones noZones(String service) {
        return new Zones(service, settings, () -> null, Map::of, () -> now);
    }

    private NameResolver.Args.Builder args() {
        return NameResolver.Args.newBuilder()
                .setDefaultPort(443)
                .setProxyDetector(address -> null)
                .setSynchronizationContext(new SynchronizationContext((thread, failure) -> {
                    throw new AssertionError(failure);
                }))
                .setServiceConfigParser(new NoServiceConfig())
                .setOffloadExecutor(blocking::add);
    }

    private NameResolver start(String target) {
        NameResolver resolver = provider.newNameResolver(URI.create(target), args().build());
        resolver.start(new Answers());
        runBlocking();
        return resolver;
    }

    private void heartbeat() {
        provider.onApplicationEvent(new HeartbeatEvent(this, 1));
        runBlocking();
    }

    private void runBlocking() {
        runAll(blocking);
    }

    private static void runAll(Deque<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private List<String> addresses() {
        return answers.get(answers.size() - 1).getValue().stream()
                .flatMap(group -> group.getAddresses().stream())
                .map(address -> (InetSocketAddress) address)
                .map(address -> address.getAddress().getHostAddress() + ":" + address.getPort())
                .toList();
    }

    private String problem() {
        Status status = answers.get(answers.size() - 1).getStatus();
        assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        return status.getDescription();
    }

    private static ServiceInstance instance(String host, Map<String, String> metadata) {
        return new DefaultServiceInstance("id", "billing", host, 8080, false, metadata);
    }

    private final class Services implements DiscoveryClient {

        @Override
        public String description() {
            return "Test";
        }

        @Override
        public List<ServiceInstance> getInstances(String serviceId) {
            asked.add(serviceId);
            if (instances == null) {
                throw new IllegalStateException("the registry is down");
            }
            return serviceId.equals("billing-west")
                    ? List.of(instance("10.1.0.1", Map.of("gRPC_port", "9090")))
                    : instances;
        }

        @Override
        public List<String> getServices() {
            return List.of("billing");
        }
    }

    private final class Answers extends NameResolver.Listener2 {

        @Override
        public void onResult(NameResolver.ResolutionResult result) {
            answers.add(result.getAddressesOrError());
        }

        @Override
        public void onError(Status error) {
            throw new AssertionError(error);
        }
    }

    private static final class NoServiceConfig extends NameResolver.ServiceConfigParser {

        @Override
        public NameResolver.ConfigOrError parseServiceConfig(Map<String, ?> rawServiceConfig) {
            return NameResolver.ConfigOrError.fromConfig(Map.of());
        }
    }
}
