package io.gossip.spring.boot.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.spring.boot.Members;
import io.gossip.spring.boot.internal.source.CatalogSource;
import io.gossip.spring.boot.internal.source.EmergencyFile;
import io.gossip.spring.boot.internal.source.InstanceSource.Kind;
import io.gossip.spring.boot.internal.source.InstanceSources;
import io.gossip.spring.boot.internal.source.KeptLists;
import io.gossip.spring.boot.internal.source.ListedSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;

class RegistriesTest {

    private static final String OURS = "http://10.0.0.1:80";

    private List<Member> members =
            List.of(Members.alive("a", Map.of("service", "billing", "port", "80", "zone", "new")));
    private final KeptLists kept = new KeptLists(true);
    private EmergencyFile emergency = new EmergencyFile(null, kept);
    private long now;
    private boolean failsOver;

    @Test
    void mergesRegistriesOfTheSameOrder() {
        Registries registries = with(new Fake(0, "10.0.0.2:80"), new Fake(0, "10.0.0.3:80"));

        assertThat(uris(registries)).containsExactly(OURS, "http://10.0.0.2:80", "http://10.0.0.3:80");
        assertThat(registries.instances("billing"))
                .as("merged once and not for each call")
                .isSameAs(registries.instances("billing"));
    }

    @Test
    void aClientWithALowerOrderOverridesTheCluster() {
        assertThat(uris(with(new Fake(0, "10.0.0.2:80"), new Fake(-1, "10.0.0.3:80"))))
                .containsExactly("http://10.0.0.3:80");
        assertThat(uris(with(new Fake(-1)))).containsExactly(OURS);
    }

    @Test
    void theEmergencyFileReplacesAllRegistriesAndNeedsNoCatalog(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), """
                { "services": { "Billing": [ { "host": "b", "port": 81 } ], "shop": [ { "host": "s", "port": 1 } ] } }""");

        emergency = new EmergencyFile(file.toString(), kept);
        Registries registries = with(new Fake(0, "10.0.0.2:80"), new Fake(-1, "10.0.0.3:80"));

        assertThat(registries.services()).containsExactly("billing", "shop", "legacy");
        members = Collections.singletonList(null);
        assertThat(uris(registries)).containsExactly("http://b:81");
        assertThat(registries.services()).containsExactly("Billing", "shop", "legacy");
    }

    @Test
    void aRemoteListServesWhatNoMemberOffersOnceTheNodeHasJoined() {
        CompletableFuture<Void> join = new CompletableFuture<>();
        var far = List.of(new io.gossip.discovery.ServiceInstance("far", "any", "far", 80, false, Map.of(), ""));
        ListedSource remote = new ListedSource() {
            {
                set(Map.of("billing", far, "shop", far));
            }
        };
        CatalogView view = new CatalogView(new InstanceSources(Map.of(
                Kind.CATALOG,
                new CatalogSource(new ServiceCatalog(() -> members), () -> join),
                Kind.REMOTE_CLUSTER,
                remote)));
        assertThat(view.instances("shop"))
                .as("a copy on this machine may turn up")
                .isEmpty();

        join.complete(null);

        assertThat(view.instances("shop")).extracting(ServiceInstance::getHost).containsExactly("far");
        assertThat(view.instances("billing"))
                .extracting(ServiceInstance::getHost)
                .containsExactly("10.0.0.1");
    }

    @Test
    void theEmergencyFileReplacesAListThatWasLookedUpBefore(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("file");
        emergency = new EmergencyFile(file.toString(), kept);
        CatalogView view = view();
        assertThat(view.instances("billing")).isSameAs(view.instances("billing"));

        Files.writeString(file, "{ \"billing\": [ { \"host\": \"b\", \"port\": 81 } ] }");
        emergency.read();

        assertThat(view.instances("billing"))
                .extracting(ServiceInstance::getHost)
                .containsExactly("b");
    }

    @Test
    void aKeptListServesUntilTheClusterHasAnInstance() {
        Registries registries = with();
        kept.keep(Catalog.of(members));

        members = List.of();
        assertThat(uris(registries)).containsExactly(OURS);
        assertThat(registries.services()).containsExactly("billing");

        members = List.of(Members.alive("b", Map.of("service", "billing", "port", "81")));
        assertThat(uris(registries)).containsExactly("http://10.0.0.1:81");
    }

    @Test
    void aClientWithAHigherOrderIsAFallback() {
        Registries registries = with(new Fake(1, "10.0.0.2:80"));
        assertThat(uris(registries)).containsExactly(OURS);

        members = List.of();
        assertThat(uris(registries)).containsExactly("http://10.0.0.2:80");
    }

    @Test
    void mergesEntriesOfTheSameInstance() {
        members = List.of(
                members.get(0), Members.alive("b", Map.of("service", "billing", "port", "81", "host", "127.0.0.1")));
        Registries registries =
                with(new Fake(0, "10.0.0.1:80", "localhost:81", "10.0.0.2:80"), new Fake(0, "10.0.0.2:80"));

        assertThat(uris(registries)).containsExactly(OURS, "http://127.0.0.1:81", "http://10.0.0.2:80");
        ServiceInstance instance = registries.instances("billing").get(0);
        assertThat(instance.getInstanceId()).isEqualTo("a");
        assertThat(instance.getMetadata()).isEqualTo(Map.of("zone", "new", "version", "1"));
    }

    @Test
    void leavesOutWithdrawnInstancesWhileOthersRemain() {
        members = List.of(Members.member("a", members.get(0).tags(), MemberStatus.FAILED));
        Fake other = new Fake(0, "10.0.0.1:80", "10.0.0.2:80");
        Registries registries = with(other);
        assertThat(uris(registries)).containsExactly("http://10.0.0.2:80");

        other.addresses = List.of("10.0.0.1:80");
        now += BackgroundAnswer.OUTDATED_AFTER.toNanos();
        assertThat(uris(registries)).containsExactly(OURS);
    }

    @Test
    void aFailedRegistryDoesNotHideOtherInstances() {
        Fake failing = new Fake(0) {
            @Override
            public List<ServiceInstance> getInstances(String serviceId) {
                throw new IllegalStateException("down");
            }

            @Override
            public List<String> getServices() {
                throw new IllegalStateException("down");
            }
        };

        Registries registries = with(failing, new Fake(0, "10.0.0.2:80"));

        assertThat(uris(registries)).containsExactly(OURS, "http://10.0.0.2:80");
        assertThat(registries.services()).containsExactly("billing", "legacy");
    }

    @Test
    void returnsNullIfANonBlockingThreadWouldHaveToWait() {
        List<Runnable> background = new ArrayList<>();
        Registries registries = with(background::add, new Fake(0, "10.0.0.2:80"));

        assertThat(registries.instancesNow("billing")).isNull();
        background.forEach(Runnable::run);
        assertThat(registries.instancesNow("billing")).hasSize(2);
    }

    @Test
    void doesNotCacheServicesWithoutInstances() {
        members = List.of();
        Fake other = new Fake(0);
        Registries registries = with(other);
        assertThat(uris(registries)).isEmpty();

        other.addresses = List.of("10.0.0.2:80");
        assertThat(uris(registries)).hasSize(1);
    }

    @Test
    void callsInAFailoverDoNotWaitForARegistryThatHasNoInstance() {
        members = List.of();
        failsOver = true;
        Fake other = new Fake(0);
        Registries registries = with(other);
        assertThat(uris(registries)).isEmpty();

        other.addresses = List.of("10.0.0.2:80");
        assertThat(registries.instancesNow("billing")).isEmpty();

        now += BackgroundAnswer.REFRESHED_AFTER.toNanos();
        assertThat(uris(registries)).hasSize(1);
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anInterruptCancelsTheQueryOfAReactiveClient() {
        AtomicBoolean cancelled = new AtomicBoolean();
        ReactiveDiscoveryClient hanging = mock();
        when(hanging.getInstances("billing"))
                .thenReturn(Flux.<ServiceInstance>never()
                        .doOnSubscribe(any -> Thread.currentThread().interrupt())
                        .doOnCancel(() -> cancelled.set(true)));

        assertThatRuntimeException()
                .isThrownBy(() -> new UnionReactiveDiscoveryClient.Blocking(hanging).getInstances("billing"));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(cancelled).isTrue();
    }

    @Test
    void ignoresCaseWhenListingServices() {
        assertThat(with(new Fake(0)).services()).containsExactly("billing", "legacy");
    }

    private Registries with(Fake... others) {
        return with(Runnable::run, others);
    }

    private Registries with(Executor executor, Fake... others) {
        return new Registries(
                view(),
                () -> members,
                Arrays.stream(others)
                        .map(other -> new OtherRegistry(other, other::getOrder, false, true, executor, () -> now))
                        .toList(),
                service -> failsOver);
    }

    private CatalogView view() {
        CatalogSource catalog = new CatalogSource(new ServiceCatalog(() -> members), () -> CatalogSource.ANSWERED);
        return new CatalogView(new InstanceSources(
                Map.of(Kind.EMERGENCY_FILE, emergency, Kind.CATALOG, catalog, Kind.KEPT_LISTS, kept)));
    }

    private static List<String> uris(Registries registries) {
        return registries.instances("billing").stream()
                .map(instance -> instance.getUri().toString())
                .toList();
    }

    private static class Fake implements DiscoveryClient {
        private final int order;
        private List<String> addresses;

        Fake(int order, String... addresses) {
            this.order = order;
            this.addresses = List.of(addresses);
        }

        @Override
        public String description() {
            return "Fake";
        }

        @Override
        public List<ServiceInstance> getInstances(String serviceId) {
            return addresses.stream()
                    .map(address -> address.split(":"))
                    .<ServiceInstance>map(address -> new DefaultServiceInstance(
                            address[0],
                            serviceId,
                            address[0],
                            Integer.parseInt(address[1]),
                            false,
                            Map.of("zone", "old", "version", "1")))
                    .toList();
        }

        @Override
        public List<String> getServices() {
            return List.of("BILLING", "legacy");
        }

        @Override
        public int getOrder() {
            return order;
        }
    }
}
