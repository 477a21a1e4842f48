package io.gossip.spring.boot.discovery;

import io.gossip.serf.Serf;
import io.gossip.spring.boot.internal.SpringTests;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ApplicationContext;

/** Leads balanced calls to the discovery client that the application injects, or to the mock or spy in its place. */
final class InjectedClients {

    private InjectedClients() {}

    static Registries registries(ApplicationContext context) {
        CatalogView members = context.getBean(CatalogView.class);
        Serf serf = context.getBean(Serf.class);
        DiscoveryClient replaced = SpringTests.isTest(context) ? replaced(context) : null;
        if (replaced != null) {
            return new Registries(members, serf::members, List.of(OtherRegistry.ofTest(replaced)));
        }
        return context.getEnvironment().getProperty("spring.cloud.discovery.blocking.enabled", Boolean.class, true)
                ? UnionDiscoveryClient.registries(
                        context.getBeanProvider(DiscoveryClient.class).getIfAvailable(), members, serf::members)
                : UnionReactiveDiscoveryClient.registries(
                        context.getBeanProvider(ReactiveDiscoveryClient.class).getIfAvailable(),
                        members,
                        serf::members);
    }

    /** The client that a test has replaced. If it has replaced both, the reactive one, which Spring Cloud prefers. */
    private static @Nullable DiscoveryClient replaced(ApplicationContext context) {
        ReactiveDiscoveryClient reactive =
                context.getBeanProvider(ReactiveDiscoveryClient.class).getIfUnique();
        if (reactive != null && !UnionReactiveDiscoveryClient.isPlain(reactive)) {
            return new UnionReactiveDiscoveryClient.Blocking(reactive);
        }
        DiscoveryClient blocking =
                context.getBeanProvider(DiscoveryClient.class).getIfUnique();
        return UnionDiscoveryClient.isPlain(blocking) ? null : blocking;
    }
}
