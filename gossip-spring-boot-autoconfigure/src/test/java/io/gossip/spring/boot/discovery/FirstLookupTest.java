package io.gossip.spring.boot.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.awaitility.Awaitility.await;

import io.gossip.discovery.ServiceCatalog;
import io.gossip.serf.Member;
import io.gossip.spring.boot.Members;
import io.gossip.spring.boot.internal.source.CatalogSource;
import io.gossip.spring.boot.internal.source.InstanceSource.Kind;
import io.gossip.spring.boot.internal.source.InstanceSources;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.InstanceProperties;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryProperties;
import reactor.core.scheduler.Schedulers;

/** Look-ups while the node's first join is under way. */
class FirstLookupTest {

    private final CompletableFuture<Void> join = new CompletableFuture<>();
    private volatile List<Member> members = List.of();
    private final CatalogView view = new CatalogView(new InstanceSources(
            Map.of(Kind.CATALOG, new CatalogSource(new ServiceCatalog(() -> members), () -> join))));

    private final DiscoveryClient union = new UnionDiscoveryClient(
            view, () -> members, new ArrayList<>(), true, any -> false, ServiceIdSpelling.AS_OFFERED);
    private final ReactiveDiscoveryClient reactiveUnion = new UnionReactiveDiscoveryClient(
            view, () -> members, new ArrayList<>(), true, any -> false, ServiceIdSpelling.AS_OFFERED);

    @Test
    void blockingClientsWaitForTheJoin() {
        List<CompletableFuture<List<?>>> answers = new ArrayList<>();
        for (DiscoveryClient client : List.of(union, new GossipDiscoveryClient(view))) {
            answers.add(onANewThread(() -> client.getInstances("billing")));
            answers.add(onANewThread(client::getServices));
        }
        await().until(() -> join.getNumberOfDependents() == answers.size());

        joins();

        assertThat(answers).allSatisfy(answer -> assertThat(answer.join()).hasSize(1));
    }

    @Test
    void reactiveClientsAnswerAfterTheJoinWithoutBlockingTheSubscriber() {
        List<CompletableFuture<Long>> answers = Stream.of(reactiveUnion, new GossipReactiveDiscoveryClient(view))
                .flatMap(client -> Stream.of(client.getInstances("billing"), client.getServices()))
                .map(answer -> answer.count().toFuture())
                .toList();
        await().until(() -> join.getNumberOfDependents() == answers.size());

        joins();

        assertThat(answers).allSatisfy(answer -> assertThat(answer.join()).isOne());
    }

    @Test
    void eventLoopsNeverWait() {
        FutureTask<List<?>> onReactor = new FutureTask<>(() -> union.getInstances("billing"));
        FutureTask<List<?>> onNetty = new FutureTask<>(() -> union.getInstances("billing"));

        Schedulers.parallel().schedule(onReactor);
        new DefaultThreadFactory("loop", true).newThread(onNetty).start();

        assertThat(onReactor).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(List.of());
        assertThat(onNetty).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(List.of());
    }

    @Test
    void doesNotWaitIfAnotherRegistryHasTheService() {
        SimpleDiscoveryProperties fixed = new SimpleDiscoveryProperties();
        InstanceProperties instance = new InstanceProperties();
        instance.setServiceId("billing");
        instance.setUri(URI.create("http://127.0.0.1:8080"));
        fixed.setInstances(Map.of("billing", List.of(instance)));
        DiscoveryClient both = new UnionDiscoveryClient(
                view,
                () -> members,
                new ArrayList<>(List.of(new SimpleDiscoveryClient(fixed))),
                true,
                any -> false,
                ServiceIdSpelling.AS_OFFERED);

        assertThat(onANewThread(() -> both.getInstances("billing")))
                .succeedsWithin(Duration.ofSeconds(10))
                .asInstanceOf(LIST)
                .hasSize(1);
    }

    @Test
    void staysOnTheSubscribersThreadOnceTheJoinHasEnded() {
        join.complete(null);

        assertThat(reactiveUnion.getInstances("billing").count().toFuture()).isCompletedWithValue(0L);
    }

    private void joins() {
        members = List.of(Members.alive("a", Map.of("service", "billing", "port", "8080")));
        join.complete(null);
    }

    private static CompletableFuture<List<?>> onANewThread(Supplier<List<?>> lookup) {
        return CompletableFuture.supplyAsync(lookup, task -> new Thread(task).start());
    }
}
