package io.gossip.spring.boot.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.spring.boot.GossipProperties.Loadbalancer;
import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.BalancedServices;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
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

    private final GossipNameResolverProvider provider =
            new GossipNameResolverProvider(Services::new, this::service, probed::add);
    private boolean hasOurPolicy;
    private ResolvedInstances listing;
    private int answersBeforeLastLookup;

    @Test
    void givesOtherPoliciesTheHealthyInstancesOrElseTheFallbackOrElseAll() {
        instances = List.of(reporting(1, SelfReport.UNHEALTHY), reporting(2, SelfReport.UNHEALTHY), member(3));
        start("gossip:///billing");
        assertThat(addresses()).containsExactly("10.0.0.3:9090");

        instances = instances.subList(0, 2);
        heartbeat();
        assertThat(addresses()).containsExactly("10.0.0.1:9090", "10.0.0.2:9090");

        useFallback();
        start("gossip:///billing");
        assertThat(addresses()).containsExactly("10.1.0.1:9090");
    }

    @Test
    void givesOurPolicyAllInstancesAfterEachChange() {
        hasOurPolicy = true;
        useFallback();
        instances = List.of(member(1), reporting(2, SelfReport.UNHEALTHY));
        start("gossip:///billing");
        assertThat(listing.own()).hasSize(2);
        assertThat(listing.fallback()).hasSize(1);

        instances = List.of(reporting(1, SelfReport.WARMTH), reporting(2, SelfReport.UNHEALTHY));
        heartbeat();
        assertThat(listing.own().keySet()).containsExactlyElementsOf(instances);
    }

    @Test
    void givesOurPolicyNothingAfterAChangeOfAnotherService() {
        hasOurPolicy = true;
        useFallback();
        instances = List.of(member(1));
        start("gossip:///billing");
        answers.clear();

        instances = List.of(member(1));
        heartbeat();
        assertThat(answers).isEmpty();

        instances = List.of(new GossipServiceInstance(new io.gossip.discovery.ServiceInstance(
                "id1",
                "billing",
                "10.0.0.1",
                8080,
                false,
                Map.of("gRPC_port", "9090", SelfReport.WARMTH, "25"),
                "node-1",
                false)));
        heartbeat();
        assertThat(answers).hasSize(1);
    }

    @Test
    void aUsableInstanceDoesNotWaitForTheLookupOfTheFallback() {
        useFallback();
        instances = List.of(member(1));
        start("gossip:///billing");

        assertThat(asked).containsExactly("billing", "billing-west");
        assertThat(answersBeforeLastLookup).isOne();
    }

    private void useFallback() {
        settings = new Loadbalancer(
                true, true, true, true, false, List.of(), null, Map.of(), Map.of("billing", "billing-west"));
    }

    private BalancedService service(String name) {
        return new BalancedServices(settings, any -> List.of(), Map::of, () -> 0, () -> 0).grpc(name, () -> null);
    }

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
    void neverCallsAnInstanceThatTakesOnlyHintedCalls() {
        instances = List.of(reporting(1, SelfReport.HINTED_ONLY), reporting(2, SelfReport.UNHEALTHY));
        start("gossip:///billing");
        assertThat(addresses()).containsExactly("10.0.0.2:9090");

        instances = List.of(reporting(1, SelfReport.HINTED_ONLY));
        heartbeat();
        assertThat(problem()).isEqualTo("All instances of the service 'billing' take only calls with a hint");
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
                .hasSize(GossipNameResolver.MAX_PROBES)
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
                this::service,
                probed::add);
        NameResolver resolver = oldest.newNameResolver(
                URI.create("gossip:///billing"),
                args().setArg(GossipNameResolverProvider.OWNER, provider).build());
        resolver.start(new Answers());
        runBlocking();

        assertThat(asked).containsExactly("billing");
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
            answersBeforeLastLookup = answers.size();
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
            listing = result.getAttributes().get(ResolvedInstances.KEY);
            if (hasOurPolicy) {
                listing.taken().run();
            }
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
