package io.gossip.agent.clusters;

import static java.util.function.Predicate.not;

import io.gossip.GossipNode;
import io.gossip.agent.internal.Offers;
import io.gossip.agent.internal.RateLimitedLog;
import io.gossip.discovery.Catalog;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.serf.Member;
import io.gossip.spring.boot.internal.ImportedService;
import io.gossip.spring.boot.internal.Poller;
import io.gossip.spring.boot.internal.export.ExportPoller;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.function.SingletonSupplier;

/**
 * Offers the services of other clusters to the members of this one. Each request has a thread of its own, so a cluster that does
 * not answer delays neither the start nor another import.
 *
 * <p>An import does not affect the agent's health. The agent leaves out an imported service, and logs a warning, if a
 * service of this cluster has the same name, or if names are verified and the agent's certificate lacks the name. The
 * agent needs a restart after a name has been added to its certificate.
 */
final class Importer implements SmartLifecycle {

    /** Every offer travels to all members, so the changes of all imports are collected for this long after one. */
    private static final Duration BETWEEN_OFFERS = Duration.ofMillis(200);

    private record Import(
            ExportPoller<?> poller, ImportState state, ImportQuota quota, List<ServiceCopy> copies, Counter errors) {}

    /** Needs no shutdown: each request has a time limit, and idle threads end. */
    private final Executor requests = Executors.newCachedThreadPool(new DaemonThreadFactory("gossip-request"));

    private final GossipNode node;
    private final Offers offers;
    private final List<Import> imports;
    private final RateLimitedLog warnings = new RateLimitedLog(LoggerFactory.getLogger(Importer.class));
    private volatile List<Poller> threads = List.of();
    private long offeredNanos = System.nanoTime() - BETWEEN_OFFERS.toNanos();
    private Catalog seenCatalog = Catalog.EMPTY;
    private Set<String> localServices = Set.of();

    Importer(
            GossipNode node,
            Offers offers,
            List<ImportSettings> all,
            ImportQuota quota,
            SslBundles bundles,
            MeterRegistry meters) {
        this.node = node;
        this.offers = offers;
        this.imports = all.stream()
                .map(settings -> create(settings, quota, bundles, meters))
                .toList();
    }

    private Import create(ImportSettings settings, ImportQuota quota, SslBundles bundles, MeterRegistry meters) {
        Counter errors = Counter.builder("gossip.import.errors")
                .description(
                        "Requests to another cluster that failed, and how often an imported instance or service was left out or not confirmed")
                .tag("import", settings.name())
                .register(meters);
        ExportReader reader = new ExportReader(settings, quota, (service, reason) -> {
            errors.increment();
            warnings.warn(
                    settings.localName(service),
                    "Cannot import all of " + service + " from " + settings.name() + ": " + reason);
        });
        ImportState state = new ImportState(settings, reader, errors::increment, System::nanoTime);
        ExportPoller<?> poller = new ExportPoller<>(
                settings.urls(), settings.client(bundles), ImportState.PACE, state, requests, System::nanoTime);
        TimeGauge.builder(
                        "gossip.import.age",
                        state,
                        TimeUnit.MILLISECONDS,
                        any -> any.age().toMillis())
                .description("Time since this agent last heard from another cluster")
                .tag("import", settings.name())
                .register(meters);
        List<ServiceCopy> copies = settings.services().stream()
                .map(service -> new ServiceCopy(settings.localName(service), settings.name()))
                .toList();
        return new Import(poller, state, quota, copies, errors);
    }

    @Override
    public void start() {
        List<Poller> started =
                new ArrayList<>(List.of(new Poller("gossip-imports", ExportImportConfiguration.PAUSE, this::offer)));
        imports.forEach(
                one -> started.add(new Poller("gossip-link", ExportImportConfiguration.PAUSE, one.poller::ask)));
        threads = started;
    }

    private void offer() {
        if (System.nanoTime() - offeredNanos < BETWEEN_OFFERS.toNanos()) {
            return;
        }
        long now = System.currentTimeMillis();
        Supplier<Map<String, List<ServiceCopy.Peer>>> peers = SingletonSupplier.of(this::peers);
        List<ProxiedInstance> all = new ArrayList<>();
        for (Import one : imports) {
            one.copies.forEach(copy -> update(one, copy, peers, now));
            ServiceCopy.fit(one.copies, one.quota);
            for (ServiceCopy copy : one.copies) {
                String obstacle = obstacleTo(copy);
                if (obstacle == null) {
                    all.addAll(copy.entries());
                } else {
                    one.errors.increment();
                    warnings.warn(copy.service(), "Not offering the imported " + copy.service() + ": " + obstacle);
                }
            }
        }
        if (offers.replace(Offers.Part.IMPORTS, all)) {
            offeredNanos = System.nanoTime();
        }
    }

    private void update(Import one, ServiceCopy copy, Supplier<Map<String, List<ServiceCopy.Peer>>> peers, long now) {
        ImportState.Listing whole = one.state.whole(copy.service());
        if (whole != null) {
            copy.confirm(whole.instances(), now - whole.age().toMillis());
            return;
        }
        List<ImportState.Listing> partial = one.state.partial(copy.service());
        copy.follow(peers.get().getOrDefault(copy.service(), List.of()), partial, now);
        if (!partial.isEmpty() && copy.hasStale()) {
            one.errors.increment(); // no request fails, and the age stays low, so nothing else raises an alert
        }
    }

    private @Nullable String obstacleTo(ServiceCopy copy) {
        try {
            offers.cluster().check(copy.entries().get(0));
        } catch (IllegalArgumentException notInTheCertificate) {
            return notInTheCertificate.getMessage();
        }
        return localServices().contains(copy.service()) ? "a service of this cluster has that name" : null;
    }

    /** What the other agents offer, by service. A suspected one may be frozen, and still say that it is linked. */
    private Map<String, List<ServiceCopy.Peer>> peers() {
        Map<String, List<ServiceCopy.Peer>> peers = new HashMap<>();
        offers.cluster().byMember().forEach((agent, entries) -> {
            if (agent.equals(node.serf().self().name())
                    || node.serf().member(agent).map(Member::suspected).orElse(true)) {
                return;
            }
            Map<String, List<ProxiedInstance>> imported = entries.stream()
                    .filter(entry -> entry.metadata().containsKey(ImportedService.IMPORTED_FROM))
                    .collect(Collectors.groupingBy(ProxiedInstance::service));
            entries.forEach(entry -> ImportedService.of(entry)
                    .ifPresent(note -> peers.computeIfAbsent(note.service(), service -> new ArrayList<>())
                            .add(new ServiceCopy.Peer(
                                    note.confirmedMillis(), imported.getOrDefault(note.service(), List.of())))));
        });
        return peers;
    }

    /** The services that have an instance in this cluster. Callers ignore the case of a name. */
    @SuppressWarnings("ReferenceEquality") // the catalog is the same object until a service changes
    private Set<String> localServices() {
        Catalog catalog = node.catalog().current();
        if (catalog != seenCatalog) {
            seenCatalog = catalog;
            localServices = catalog.services().stream()
                    .filter(service -> catalog.instances(service).stream().anyMatch(not(ImportedService::isImported)))
                    .collect(Collectors.toCollection(() -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));
        }
        return localServices;
    }

    /** The instances stay until the node has left. */
    @Override
    public void stop() {
        threads.forEach(Poller::cancel);
        threads = List.of();
    }

    @Override
    public boolean isRunning() {
        return !threads.isEmpty();
    }
}
