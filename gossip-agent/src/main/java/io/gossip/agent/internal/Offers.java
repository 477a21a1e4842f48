package io.gossip.agent.internal;

import io.gossip.GossipNode;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.runtime.Printable;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.internal.Attached;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * The one list of instances that this agent offers for others, which several of its jobs contribute to. Thread-safe.
 *
 * <p>Callers do not associate these instances with the agent's node, so a failed call to one of them casts no doubt on
 * the agent.
 */
@Component
public final class Offers {

    /** The parts of the list. If it is too long, its end is cut off, where the leases that have ended are. */
    public enum Part {
        IMPORTS,
        LEASES
    }

    private final Serf serf;
    private final ProxiedInstances cluster;
    private final RateLimitedLog warnings = new RateLimitedLog(LoggerFactory.getLogger(Offers.class));
    private final Map<Part, List<ProxiedInstance>> parts = new EnumMap<>(Part.class);
    private CompletableFuture<?> lastOffer = CompletableFuture.completedFuture(null);

    public Offers(GossipNode node) {
        this.serf = node.serf();
        this.cluster = new ProxiedInstances(serf);
    }

    public ProxiedInstances cluster() {
        return cluster;
    }

    /** Whether the certificate of a member that offers instances has a name. Any member passes if names are not verified. */
    public boolean isCertifiedAs(String member, String name) {
        Attached attached = serf.attachments().current().instances().find(member);
        if (attached == null) {
            return false;
        }
        Set<String> names = attached.certifiedNames();
        return names == null || names.contains(name);
    }

    /** Offers the list if this part has changed, or if the last offer has failed, and returns whether it did. */
    public synchronized boolean replace(Part part, List<ProxiedInstance> instances) {
        if (instances.equals(parts.getOrDefault(part, List.of())) && !lastOffer.isCompletedExceptionally()) {
            return false;
        }
        parts.put(part, instances);
        List<ProxiedInstance> all =
                parts.values().stream().flatMap(List::stream).toList();
        lastOffer = cluster.offer(allowed(all)).whenComplete((done, failure) -> {
            if (failure != null && serf.self().status() == MemberStatus.ALIVE) {
                warnings.warn(
                        "failure", "Cannot offer the registered or imported instances to the cluster: " + failure);
            }
        });
        return true;
    }

    /** One instance that cannot be offered must not hold up the others. */
    private List<ProxiedInstance> allowed(List<ProxiedInstance> all) {
        List<ProxiedInstance> allowed = new ArrayList<>();
        Set<List<String>> names = new HashSet<>();
        long bytes = 0;
        for (ProxiedInstance registered : all) {
            ProxiedInstance proxied = withUniqueId(registered, names);
            try {
                bytes += cluster.check(proxied);
                if (allowed.size() == ProxiedInstances.MAX_INSTANCES || bytes > ProxiedInstances.MAX_BYTES) {
                    throw new IllegalArgumentException("there are too many");
                }
                allowed.add(proxied);
            } catch (IllegalArgumentException e) {
                if (proxied.status().equals(ProxiedInstance.UP)) {
                    warnings.warn(
                            "offer",
                            "Cannot offer an instance of " + Printable.of(proxied.service()) + " to the cluster: "
                                    + e.getMessage());
                }
            }
        }
        return allowed;
    }

    /**
     * Applications that share a {@code vipAddress} and a host, and send no id, have the same service and id for members. All agents
     * list their leases in the same order, and so number them alike.
     */
    private static ProxiedInstance withUniqueId(ProxiedInstance one, Set<List<String>> taken) {
        String id = one.id();
        for (int number = 2; !taken.add(List.of(one.service(), id)); number++) {
            id = one.id() + "#" + number;
        }
        return id.equals(one.id())
                ? one
                : new ProxiedInstance(
                        one.service(),
                        id,
                        one.host(),
                        one.ip(),
                        one.port(),
                        one.secure(),
                        one.status(),
                        one.version(),
                        one.metadata(),
                        one.notes());
    }
}
