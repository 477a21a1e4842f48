package io.gossip.agent.eureka;

import io.gossip.agent.internal.Offers;
import io.gossip.agent.internal.RateLimitedLog;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.runtime.Printable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** Exchanges leases with the other agents, through the list that each offers to all members. Not thread-safe. */
final class LeaseExchange {

    private static final String AGENT = "gossip-agent";

    /** In the list of an agent that has warmed up, so that it arrives together with the leases. */
    private static final ProxiedInstance COMPLETE =
            new ProxiedInstance(AGENT, "eureka", "localhost", "", 0, false, "COMPLETE", 0, Map.of(), Map.of());

    private final Supplier<String> self;
    private final Offers offers;
    private final Leases leases;
    private final RateLimitedLog warnings = new RateLimitedLog(LoggerFactory.getLogger(LeaseExchange.class));
    private Map<ProxiedInstance, Optional<Lease>> decoded = Map.of();

    LeaseExchange(Supplier<String> self, Offers offers, Leases leases) {
        this.self = self;
        this.offers = offers;
        this.leases = leases;
    }

    /** Merges the leases of the others, and returns whether one of them knows all. */
    boolean receive() {
        Map<ProxiedInstance, Optional<Lease>> now = new HashMap<>();
        Map<String, List<Lease>> others = new HashMap<>();
        offers.cluster().byMember().forEach((agent, list) -> {
            if (!agent.equals(self.get()) && maySendLeases(agent, list)) {
                others.put(
                        agent,
                        list.stream()
                                .flatMap(proxied -> now.computeIfAbsent(proxied, this::decode).stream())
                                .toList());
            }
        });
        decoded = now;
        leases.merge(others);
        return now.containsKey(COMPLETE);
    }

    /**
     * Verified names cover a lease's service, but Eureka clients also find it by its application and by further names. So any member could
     * take their calls to any service.
     */
    private boolean maySendLeases(String member, List<ProxiedInstance> list) {
        if (offers.isCertifiedAs(member, AGENT)) {
            return true;
        }
        if (list.stream().anyMatch(proxied -> proxied.notes().containsKey(Lease.EUREKA))) {
            warnings.warn(
                    "sender",
                    "Ignoring the Eureka registrations of " + Printable.of(member)
                            + ", because its certificate does not name " + AGENT);
        }
        return false;
    }

    private Optional<Lease> decode(ProxiedInstance proxied) {
        Optional<Lease> known = decoded.get(proxied);
        if (known != null || !proxied.notes().containsKey(Lease.EUREKA)) {
            return known != null ? known : Optional.empty();
        }
        try {
            Lease lease = Lease.of(proxied);
            // The notes must not name another service than the one that the sender is allowed to offer.
            if (lease.toProxied().service().equals(proxied.service())) {
                return Optional.of(lease);
            }
        } catch (RejectedRequestException | IllegalArgumentException e) {
            // reported below
        }
        warnings.warn("lease", "Ignoring an invalid lease of another agent for " + Printable.of(proxied.service()));
        return Optional.empty();
    }

    /** Offers the leases if they have changed, or if the last offer has failed. */
    void send(boolean complete) {
        List<ProxiedInstance> all = new ArrayList<>(complete ? List.of(COMPLETE) : List.of());
        all.addAll(leases.snapshot().offer());
        offers.replace(Offers.Part.LEASES, all);
    }
}
