package io.gossip.agent.clusters;

import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.spring.boot.internal.ImportedService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What this agent offers of one imported service. Not thread-safe.
 *
 * <p>Callers see the instances of all agents together, so an agent without a link must not hold on to its own list: it would
 * keep instances alive that another agent knows to be gone. It offers the newest list of any agent instead. That list thus
 * also outlives the restart of each agent while the link is down.
 */
final class ServiceCopy {

    /** Of two copies of an instance, callers get the one with the higher version. Others have 0. */
    static final long LINKED_VERSION = 1;

    /** By then, other programs may well have the addresses. */
    static final Duration KEPT_FOR = Duration.ofHours(1);

    /** The list of an agent that claims a link may be this old: it has to notice a cut, and that news has to arrive here. */
    private static final Duration CLAIM_OUTLASTS_LINK = Link.STALE_AFTER.plusSeconds(2);

    /** The entries of another agent for this service. */
    record Peer(long confirmedMillis, List<ProxiedInstance> instances) {}

    private record State(List<ProxiedInstance> instances, long announcedMillis, boolean stale) {}

    private final String service;
    private final String cluster;
    private List<ProxiedInstance> instances = List.of();
    private long confirmedMillis;

    /** When this agent's own link last confirmed a list. */
    private long heardMillis;

    private State state = new State(List.of(), 0, false);
    private List<ProxiedInstance> entries;

    ServiceCopy(String service, String cluster) {
        this.service = service;
        this.cluster = cluster;
        this.entries = List.of(new ImportedService(service, cluster, 0).toProxied());
    }

    String service() {
        return service;
    }

    /** The service's {@linkplain ImportedService note}, followed by its instances. */
    List<ProxiedInstance> entries() {
        return entries;
    }

    /** Takes the list of this agent's own link. */
    void confirm(List<ProxiedInstance> listed, long millis) {
        instances = listed;
        confirmedMillis = millis;
        heardMillis = millis;
        offer(new State(listed, ImportedService.LINKED, false));
    }

    /** Takes the newest list while this agent has no link. */
    void follow(Collection<Peer> peers, long nowMillis) {
        for (Peer peer : peers) {
            if (peer.confirmedMillis == ImportedService.LINKED) {
                followLinked(peer, nowMillis - CLAIM_OUTLASTS_LINK.toMillis());
                return;
            }
        }
        for (Peer peer : peers) {
            if (peer.confirmedMillis > confirmedMillis) {
                instances = peer.instances;
                confirmedMillis = peer.confirmedMillis;
            }
        }
        if (nowMillis - confirmedMillis > KEPT_FOR.toMillis()) {
            instances = List.of();
        }
        offer(new State(instances, confirmedMillis, nowMillis - confirmedMillis >= Link.STALE_AFTER.toMillis()));
    }

    /** Keeps what this agent has heard itself for as long as that may be newer. */
    private void followLinked(Peer peer, long provenMillis) {
        if (heardMillis > provenMillis) {
            offer(new State(instances, confirmedMillis, false));
        } else {
            instances = peer.instances;
            confirmedMillis = provenMillis;
            offer(new State(instances, 0, false));
        }
    }

    /** Instances that have not changed stay the same objects, which are not encoded again. */
    private void offer(State next) {
        if (next.equals(state)) {
            return;
        }
        Map<ProxiedInstance, ProxiedInstance> known = new HashMap<>();
        entries.forEach(entry -> known.put(entry, entry));
        List<ProxiedInstance> all = new ArrayList<>();
        all.add(new ImportedService(service, cluster, next.announcedMillis).toProxied());
        next.instances.forEach(instance -> all.add(marked(instance, next)));
        all.replaceAll(entry -> known.getOrDefault(entry, entry));
        entries = all;
        state = next;
    }

    private static ProxiedInstance marked(ProxiedInstance one, State state) {
        if (state.announcedMillis == ImportedService.LINKED) {
            return one;
        }
        Map<String, String> metadata = new HashMap<>(one.metadata());
        metadata.compute(ImportedService.STALE, (key, before) -> state.stale ? "true" : null);
        return new ProxiedInstance(
                one.service(),
                one.id(),
                one.host(),
                one.ip(),
                one.port(),
                one.secure(),
                one.status(),
                0,
                metadata,
                one.notes());
    }
}
