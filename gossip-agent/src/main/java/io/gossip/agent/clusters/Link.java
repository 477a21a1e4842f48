package io.gossip.agent.clusters;

import io.gossip.agent.internal.Complaints;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.runtime.Printable;
import io.gossip.spring.boot.internal.export.Exporters;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps asking one other cluster for its export. Each address of each URL counts as an exporter. The link stays with one of them
 * for as long as that sends whole exports, because two learn of a change at different times. Without one, it asks all at once,
 * so that a dead one delays no other, and collects their partial exports. Thread-safe; no lock is held while it waits for the network.
 */
final class Link {

    /** Long enough to wait for one frozen exporter, and to ask the others. */
    static final Duration STALE_AFTER = Duration.ofSeconds(10);

    /** Between the requests to an exporter that has no news. A proxy may keep them from waiting there. */
    static final Duration PAUSE = Duration.ofSeconds(1);

    /** Long enough for two exporters to restart one after the other. Then something is wrong, even if the import is empty. */
    static final Duration PARTIAL_FOR = Export.CUT_OFF_FOR.multipliedBy(2);

    private static final Logger log = LoggerFactory.getLogger(Link.class);

    /** The instances of one service in one answer. */
    record Listing(List<ProxiedInstance> instances, Duration age) {}

    private record Heard(Map<String, List<ProxiedInstance>> services, long nanos) {}

    /** Work for the executor, which does not begin again while it runs or rests. */
    private abstract class Errand {

        private boolean running;
        private long dueNanos = nanoTime.getAsLong();

        /** Runs without the lock. */
        abstract void run();

        void startIfDue() {
            if (!running && nanoTime.getAsLong() - dueNanos >= 0) {
                executor.execute(() -> {
                    try {
                        run();
                    } finally {
                        synchronized (Link.this) {
                            running = false;
                        }
                    }
                });
                running = true; // not before, because the executor may be unable to start a thread
            }
        }

        void restFrom(long nanos) {
            dueNanos = nanos + PAUSE.toNanos();
        }
    }

    /** Follows the addresses of one URL. The JVM caches them. */
    private final class Host extends Errand {

        private final URI url;
        private List<Exporter> exporters = List.of();

        Host(URI url) {
            this.url = url;
        }

        @Override
        void run() {
            List<InetAddress> found = network.addressesOf(url);
            synchronized (Link.this) {
                restFrom(nanoTime.getAsLong());
                if (!found.isEmpty()) {
                    exporters = found.stream()
                            .distinct()
                            .limit(Exporters.MAX_ADDRESSES)
                            .map(this::at)
                            .toList();
                } else if (exporters.isEmpty()) {
                    exporters = List.of(at(null));
                }
                if (chosen != null && !exporters().contains(chosen)) {
                    abandon();
                }
            }
        }

        private Exporter at(@Nullable InetAddress address) {
            return exporters.stream()
                    .filter(known -> Objects.equals(known.address, address))
                    .findAny()
                    .orElseGet(() -> new Exporter(url, address));
        }
    }

    private final class Exporter extends Errand {

        private final @Nullable InetAddress address;
        private final String name;
        private final Exporters.Requests requests;

        /** Why it was not chosen when it was last asked. */
        private @Nullable String problem;

        /** Its last answer, if that was partial. */
        private @Nullable Heard partial;

        Exporter(URI url, @Nullable InetAddress address) {
            this.address = address;
            this.name = url.getAuthority()
                    + (address == null || url.getHost().equals(address.getHostAddress())
                            ? ""
                            : " [" + address.getHostAddress() + "]");
            this.requests = network.to(url, address);
        }

        @Override
        void run() {
            try {
                long began = nanoTime.getAsLong();
                answered(this, requests.next(tagFor(this)), began);
            } catch (IOException | RuntimeException e) {
                failed(this, Printable.of(String.valueOf(e.getMessage())));
            }
        }
    }

    private final ImportSettings settings;
    private final Exporters network;
    private final ExportReader reader;
    private final Executor executor;
    private final Runnable countFailure;
    private final LongSupplier nanoTime;
    private final Complaints complaints = new Complaints(log);
    private final List<Host> hosts = new ArrayList<>();
    private @Nullable Exporter chosen;
    private @Nullable String tag;
    private String digest = "";
    private volatile Heard heard;
    private volatile long answeredNanos;
    private volatile List<Heard> partials = List.of();

    /** Until when the list counts as confirmed. */
    private volatile long currentUntilNanos;

    Link(
            ImportSettings settings,
            Exporters network,
            ExportReader reader,
            Executor executor,
            Runnable countFailure,
            LongSupplier nanoTime) {
        this.settings = settings;
        this.network = network;
        this.reader = reader;
        this.executor = executor;
        this.countFailure = countFailure;
        this.nanoTime = nanoTime;
        this.heard = new Heard(Map.of(), nanoTime.getAsLong());
        this.answeredNanos = heard.nanos;
        this.currentUntilNanos = heard.nanos;
        settings.urls().forEach(url -> hosts.add(new Host(url)));
        Collections.shuffle(hosts); // the first has a head start
    }

    /** Starts the lookups and requests that are due. Must be called often. */
    synchronized void ask() {
        hosts.forEach(Errand::startIfDue);
        (chosen != null ? List.of(chosen) : exporters()).forEach(Errand::startIfDue);
    }

    private List<Exporter> exporters() {
        return hosts.stream().flatMap(host -> host.exporters.stream()).toList();
    }

    /** The others get no tag, because a slow link may leave no time for the exporter's wait. */
    private synchronized @Nullable String tagFor(Exporter exporter) {
        return exporter.equals(chosen) ? tag : null;
    }

    /** Whether its request still matters. */
    private boolean isAwaited(Exporter exporter) {
        return chosen != null ? exporter.equals(chosen) : exporters().contains(exporter);
    }

    private synchronized void answered(Exporter exporter, Exporters.@Nullable Download download, long beganNanos)
            throws IOException {
        if (!isAwaited(exporter)) {
            return;
        }
        long now = nanoTime.getAsLong();
        if (download != null && !download.whole()) {
            exporter.partial = new Heard(reader.read(download.json(), false), now);
            answeredNanos = now;
            if (since(heard.nanos).compareTo(PARTIAL_FOR) > 0) {
                countFailure.run();
            }
            passOver(exporter, "it is starting or has lost many members, and may be missing instances");
            return;
        }
        String latest = download == null ? digest : ExportServlet.tagOf(download.json());
        if (download == null || (chosen != null && latest.equals(digest))) {
            reader.unchanged();
            heard = new Heard(heard.services, now);
            exporter.restFrom(beganNanos);
        } else {
            heard = new Heard(reader.read(download.json(), true), now);
            digest = latest;
        }
        if (download != null) {
            tag = Objects.requireNonNullElse(download.tag(), digest);
        }
        if (chosen == null) {
            chosen = exporter;
            for (Exporter any : exporters()) {
                any.problem = null;
                any.partial = null;
            }
            partials = List.of();
            if (now - currentUntilNanos >= 0) {
                log.info(
                        "Importing {} from {} at {}",
                        String.join(", ", settings.services()),
                        settings.name(),
                        exporter.name);
            }
        }
        answeredNanos = now;
        currentUntilNanos = now + STALE_AFTER.toNanos();
    }

    private synchronized void failed(Exporter exporter, String reason) {
        if (isAwaited(exporter)) {
            exporter.partial = null;
            if (exporters().stream().allMatch(any -> any.partial == null)) {
                countFailure.run(); // as with a whole export, one exporter that answers is enough
            }
            passOver(exporter, reason);
        }
    }

    private void passOver(Exporter exporter, String reason) {
        abandon();
        exporter.problem = reason;
        exporter.restFrom(nanoTime.getAsLong());
        partials = exporters().stream()
                .map(any -> any.partial)
                .filter(Objects::nonNull)
                .toList();
        if (hosts.stream().noneMatch(host -> host.exporters.isEmpty())
                && exporters().stream().allMatch(any -> any.problem != null)) {
            complaints.warn(
                    "link",
                    (partials.isEmpty() ? "Cannot import from " : "Cannot get the whole list from ") + settings.name()
                            + ", and will keep trying: "
                            + exporters().stream()
                                    .map(any -> any.name + " (" + any.problem + ")")
                                    .collect(Collectors.joining(", ")));
        }
    }

    /** The list stays current until the next answer is due, so that members hear nothing of a change of the exporter. */
    private void abandon() {
        long soon = nanoTime.getAsLong() + PAUSE.toNanos() * 3 / 2;
        if (soon - currentUntilNanos < 0) {
            currentUntilNanos = soon;
        }
        chosen = null;
    }

    /** Since the last whole or partial export, or since the start if there was none. */
    Duration age() {
        return since(answeredNanos);
    }

    /** The whole list of a service, the same object until the export changes; null unless an exporter keeps confirming it. */
    @Nullable
    Listing whole(String localName) {
        return nanoTime.getAsLong() - currentUntilNanos >= 0 ? null : listing(heard, localName);
    }

    /** What each exporter that sends partial exports knows of a service. */
    List<Listing> partial(String localName) {
        return partials.stream()
                .map(one -> listing(one, localName))
                .filter(one -> one.age.compareTo(STALE_AFTER) < 0)
                .toList();
    }

    private Listing listing(Heard one, String localName) {
        return new Listing(one.services.getOrDefault(localName, List.of()), since(one.nanos));
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(nanoTime.getAsLong() - nanos);
    }
}
