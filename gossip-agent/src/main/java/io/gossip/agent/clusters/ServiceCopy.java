package io.gossip.agent.clusters;

import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.spring.boot.internal.ImportedService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What this agent offers of one imported service. Not thread-safe.
 *
 * <p>Callers see the instances of all agents together, so an agent without a link must not hold on to its own list: it would
 * keep instances alive that another agent knows to be gone. It offers the newest list of any agent instead. That list thus
 * also outlives the restart of each agent while the link is down.
 *
 * <p>A partial export is no link, since it cannot tell what is gone. Its instances are <em>sightings</em>, which add to the
 * newest list, and age by themselves until a newer list replaces them.
 *
 * <p>Instances become stale when no agent has heard of them for {@link ImportState#STALE_AFTER}. They are withdrawn after
 * {@link #KEPT_FOR}, because other programs may have their addresses by then. Agents compare the ages of their lists by
 * the time of day. If a clock is wrong, an older list can win, or a list is marked as stale or withdrawn at the wrong
 * time.
 */
final class ServiceCopy {

    /** Of two copies of an instance, callers get the one with the higher version. It marks what an agent hears itself; others have 0. */
    static final long LINKED_VERSION = 1;

    /** By then, other programs may well have the addresses. */
    static final Duration KEPT_FOR = Duration.ofHours(1);

    /** The list of an agent that claims a link may be this old: it has to notice a cut, and that news has to arrive here. */
    private static final Duration CLAIM_OUTLASTS_LINK = ImportState.STALE_AFTER.plusSeconds(2);

    /** The entries of another agent for this service. */
    record Peer(long confirmedMillis, List<ProxiedInstance> instances) {

        boolean isLinked() {
            return confirmedMillis == ImportedService.LINKED;
        }
    }

    private record Sighting(ProxiedInstance instance, long millis) {}

    private enum Mark {
        HEARD,
        COPIED,
        STALE
    }

    private record Marked(ProxiedInstance instance, Mark mark) {}

    private record State(List<Marked> instances, long announcedMillis) {}

    private final String service;
    private final String cluster;
    private List<ProxiedInstance> instances = List.of();
    private long confirmedMillis;

    /** When this agent's own link last confirmed a list. */
    private long heardMillis;

    /** By the id of the instance. */
    private final Map<String, Sighting> sightings = new TreeMap<>();

    /** Whether a sighting has added or changed an instance since the last {@link #fit}. */
    private boolean grown;

    private State state = new State(List.of(), 0);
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

    boolean hasStale() {
        return state.instances.stream().anyMatch(any -> any.mark == Mark.STALE);
    }

    /** Takes the whole list of this agent's own link. */
    void confirm(List<ProxiedInstance> listed, long millis) {
        instances = listed;
        confirmedMillis = millis;
        heardMillis = millis;
        offer(new State(listed.stream().map(one -> new Marked(one, Mark.HEARD)).toList(), ImportedService.LINKED));
    }

    /** Takes the newest list while this agent has no link, and adds what it or another agent has from partial exports. */
    void follow(Collection<Peer> peers, List<ImportState.Listing> partial, long nowMillis) {
        Peer linked = peers.stream().filter(Peer::isLinked).findFirst().orElse(null);
        long announcedMillis = linked == null
                ? followNewest(peers, nowMillis)
                : followLinked(linked, nowMillis - CLAIM_OUTLASTS_LINK.toMillis());
        Set<String> heard = collectSightings(peers, partial, nowMillis);

        long staleMillis = linked == null ? nowMillis - ImportState.STALE_AFTER.toMillis() : Long.MIN_VALUE;
        List<Marked> all = new ArrayList<>();
        for (Sighting one : held()) {
            Mark unheard = one.millis <= staleMillis ? Mark.STALE : Mark.COPIED;
            all.add(new Marked(one.instance, heard.contains(one.instance.id()) ? Mark.HEARD : unheard));
        }
        offer(new State(all, announcedMillis));
    }

    /** Returns the time to announce. */
    private long followNewest(Collection<Peer> peers, long nowMillis) {
        for (Peer peer : peers) {
            if (peer.confirmedMillis > confirmedMillis) {
                instances = peer.instances;
                confirmedMillis = peer.confirmedMillis;
            }
        }
        if (nowMillis - confirmedMillis > KEPT_FOR.toMillis()) {
            instances = List.of();
        }
        return confirmedMillis;
    }

    /** Keeps what this agent has heard itself for as long as that may be newer. Returns the time to announce. */
    private long followLinked(Peer peer, long provenMillis) {
        if (heardMillis > provenMillis) {
            return confirmedMillis;
        }
        instances = peer.instances;
        confirmedMillis = provenMillis;
        return 0;
    }

    /** Returns the ids that this agent hears of itself. Another agent's copies do not count, or two would confirm each other. */
    private Set<String> collectSightings(Collection<Peer> peers, List<ImportState.Listing> partial, long nowMillis) {
        long obsoleteMillis = Math.max(confirmedMillis, nowMillis - KEPT_FOR.toMillis());
        sightings.values().removeIf(one -> one.millis <= obsoleteMillis);
        Map<String, Sighting> current = new HashMap<>();
        for (ImportState.Listing listing : partial) {
            long millis = nowMillis - listing.age().toMillis();
            listing.instances().forEach(one -> current.putIfAbsent(one.id(), new Sighting(one, millis)));
        }
        Set<String> heard = new HashSet<>(current.keySet());
        peers.stream()
                .filter(peer -> !peer.isLinked())
                .flatMap(peer -> peer.instances.stream())
                .filter(one -> one.version() == LINKED_VERSION)
                .forEach(one -> current.putIfAbsent(one.id(), new Sighting(one, nowMillis)));
        current.forEach((id, one) -> {
            Sighting before = sightings.put(id, one);
            grown |= before == null || !before.instance.equals(one.instance);
        });
        return heard;
    }

    /** Each instance once, with the time at which it was last confirmed. */
    private List<Sighting> held() {
        return Stream.concat(
                        sightings.values().stream(),
                        instances.stream()
                                .filter(one -> !sightings.containsKey(one.id()))
                                .map(one -> new Sighting(one, confirmedMillis)))
                .toList();
    }

    /** Sightings pile up, so the copies of one import forget the instances that are unconfirmed the longest. */
    static void fit(List<ServiceCopy> copies, ImportQuota quota) {
        if (copies.stream().noneMatch(copy -> copy.grown)) {
            return;
        }
        List<Sighting> all = copies.stream()
                .flatMap(copy -> copy.held().stream())
                .sorted(Comparator.comparingLong(Sighting::millis).reversed())
                .toList();
        Set<ProxiedInstance> surplus = new HashSet<>();
        int count = 0;
        long bytes = 0;
        for (Sighting one : all) {
            bytes += one.instance.bytes();
            if (++count > quota.instances() || bytes > quota.bytes()) {
                surplus.add(one.instance);
            }
        }
        copies.forEach(copy -> copy.forget(surplus));
    }

    private void forget(Set<ProxiedInstance> surplus) {
        grown = false;
        Set<String> ids = new HashSet<>();
        surplus.stream().filter(one -> one.service().equals(service)).forEach(one -> ids.add(one.id()));
        sightings.keySet().removeAll(ids);
        instances = instances.stream().filter(one -> !ids.contains(one.id())).toList();
        offer(new State(
                state.instances.stream()
                        .filter(one -> !ids.contains(one.instance.id()))
                        .toList(),
                state.announcedMillis));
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
        next.instances.forEach(one -> all.add(marked(one.instance, one.mark)));
        all.replaceAll(entry -> known.getOrDefault(entry, entry));
        entries = all;
        state = next;
    }

    private static ProxiedInstance marked(ProxiedInstance one, Mark mark) {
        if (mark == Mark.HEARD) {
            return one;
        }
        Map<String, String> metadata = new HashMap<>(one.metadata());
        metadata.compute(ImportedService.STALE, (key, before) -> mark == Mark.STALE ? "true" : null);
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
