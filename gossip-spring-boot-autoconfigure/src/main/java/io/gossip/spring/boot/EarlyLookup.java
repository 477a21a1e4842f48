package io.gossip.spring.boot;

import io.gossip.GossipBuilder;
import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.internal.Internal;
import io.gossip.serf.Member;
import io.gossip.spring.boot.internal.export.RemoteExport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Looks up services in the cluster before the application context, and therefore the node, exists. */
@Internal
public final class EarlyLookup {

    private EarlyLookup() {}

    /**
     * Asks the seeds that this application's node is going to join, as {@link io.gossip.GossipBuilder#lookup} does.
     *
     * @param binder the properties known so far
     * @param service name of a service, in upper or lower case
     * @return the services of the cluster; empty if gossip is disabled or there are no seeds
     * @throws io.gossip.runtime.ConfigurationException if a property is invalid
     * @throws java.io.UncheckedIOException if no seed answers; the message has the reason for each seed
     */
    public static Catalog services(Binder binder, String service) {
        return ask(binder, client -> client.lookup(service), Catalog.EMPTY);
    }

    /**
     * Asks the same seeds for the members, as {@link io.gossip.GossipBuilder#lookupMembers} does.
     *
     * @param binder the properties known so far
     * @return the living members; empty if gossip is disabled or there are no seeds
     * @throws io.gossip.runtime.ConfigurationException if a property is invalid
     * @throws java.io.UncheckedIOException if no seed answers; the message has the reason for each seed
     */
    public static List<Member> members(Binder binder) {
        return ask(binder, GossipBuilder::lookupMembers, List.of());
    }

    /**
     * Whether this run may use {@link #remote}.
     *
     * @param properties the properties known so far
     * @return true for a remote caller, unless gossip is disabled
     */
    public static boolean asksRemoteCluster(GossipProperties properties) {
        return properties.enabled() && NodeSettings.modeOf(properties).remoteCaller();
    }

    /**
     * Asks the agents in {@code gossip.remote.urls}.
     *
     * @param binder the properties known so far
     * @return the lists of that cluster, by names that ignore case
     * @throws io.gossip.runtime.ConfigurationException if a property is invalid
     * @throws java.io.UncheckedIOException if no agent answers; the message has the reason for each
     */
    public static Map<String, List<ServiceInstance>> remote(Binder binder) {
        RemoteExport export = RemoteCluster.connect(
                GossipProperties.of(binder).remote(),
                (name, client) -> client.use(NodeCertificate.bundle(RemoteCluster.BUNDLE, name, binder)));
        try {
            return export.download();
        } catch (IOException e) {
            throw new UncheckedIOException("no agent in gossip.remote.urls answers: " + e.getMessage(), e);
        } finally {
            export.close();
        }
    }

    /**
     * Logs a warning for each misspelled property, as the start of a node does.
     *
     * @param environment all properties
     * @throws io.gossip.runtime.ConfigurationException if a misspelled property is meant to turn on encryption
     */
    public static void checkNames(Environment environment) {
        UnknownProperties.check(environment, GossipProperties.of(Binder.get(environment)));
    }

    private static <T> T ask(Binder binder, Function<GossipBuilder, T> question, T withoutSeeds) {
        GossipProperties properties = GossipProperties.of(binder);
        if (!properties.enabled()) {
            return withoutSeeds;
        }
        NodeSettings settings = NodeSettings.of(properties, MemberlistProperties.of(binder), null);
        if (settings.seeds().isEmpty() && !settings.joinLocalNodes()) {
            return withoutSeeds;
        }
        if (OfflineRun.lacksSecrets(settings, bundle -> NodeCertificate.of(bundle, binder))) {
            String reason = "no seed was asked, because this build or training run lacks the cluster's secrets";
            throw new UncheckedIOException(reason, new IOException(reason));
        }
        GossipBuilder client = settings.client(bundle -> NodeCertificate.of(bundle, binder));
        return NodeSettings.namingProperties(properties, () -> question.apply(client));
    }
}
