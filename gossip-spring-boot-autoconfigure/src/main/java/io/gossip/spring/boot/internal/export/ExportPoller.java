package io.gossip.spring.boot.internal.export;

import io.gossip.runtime.Printable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps asking one cluster for its export. Each address of each URL counts as an exporter. The poller stays with one of
 * them for as long as that sends whole exports, because two learn of a change at different times. Without one, it asks
 * all at once, so that a dead one delays no other, and collects their partial exports. Thread-safe; no lock is held
 * while it waits for the network.
 *
 * @param <T> a parsed export
 */
public final class ExportPoller<T> {

    /**
     * How often an exporter is asked.
     *
     * @param longPolling whether a request waits at the exporter for a change, which takes one of its threads
     * @param pause between two requests, unless long polling has brought news
     * @param afterRefusal the pause after a partial export or a refusal, which end the connection
     */
    public record Pace(boolean longPolling, Duration pause, Duration afterRefusal) {}

    /** An export, and when it has arrived. */
    public record Received<T>(T export, long nanos) {}

    /** Why an exporter has sent no whole export. Its name has the host, the port and the address. */
    public record Problem(URI url, String exporter, String reason) {}

    /** Gets the outcome of each request that matters. The calls come one at a time, and must not block. */
    public interface Receiver<T> {

        /** Parses an answer. An exception counts as a refusal. */
        T read(Exporters.Download download) throws IOException;

        /** A request has brought a whole export. An unchanged one has not been read again. */
        void onWhole(T export, boolean unchanged, String exporter);

        /**
         * A request has brought no whole export.
         *
         * @param partial of each exporter whose last answer was partial
         * @param problems one for each exporter; empty while one of them may still send a whole export
         */
        void onProblem(List<Received<T>> partial, List<Problem> problems);
    }

    /** Work for the executor, which does not begin again while it runs or pauses. */
    private abstract class Job {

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
                        synchronized (ExportPoller.this) {
                            running = false;
                        }
                    }
                });
                running = true; // not before, because the executor may be unable to start a thread
            }
        }

        void pause(long fromNanos, Duration pause) {
            synchronized (ExportPoller.this) {
                dueNanos = fromNanos + pause.toNanos();
            }
        }
    }

    /** Follows the addresses of one URL. The JVM caches them. */
    private final class Host extends Job {

        private final URI url;
        private List<Exporter> exporters = List.of();

        Host(URI url) {
            this.url = url;
        }

        @Override
        void run() {
            pause(nanoTime.getAsLong(), pace.pause);
            List<InetAddress> found = network.addressesOf(url);
            synchronized (ExportPoller.this) {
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
                    chosen = null;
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

    private final class Exporter extends Job {

        private final URI url;
        private final @Nullable InetAddress address;
        private final String name;
        private final Exporters.Requests requests;

        /** Why it was not chosen when it was last asked. */
        private @Nullable Problem problem;

        /** Its last answer, if that was partial. */
        private @Nullable Received<T> partial;

        Exporter(URI url, @Nullable InetAddress address) {
            this.url = url;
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
            } catch (Throwable e) { // also an export that does not fit into the heap
                Duration pause = e instanceof Exporters.UnreachableException ? pace.pause : pace.afterRefusal;
                passOver(this, null, Printable.of(String.valueOf(e.getMessage())), pause);
            }
        }
    }

    private final Exporters network;
    private final Pace pace;
    private final Receiver<T> receiver;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private final List<Host> hosts = new ArrayList<>();
    private @Nullable Exporter chosen;
    private @Nullable T whole;
    private @Nullable String tag;
    private String digest = "";

    /** @param executor runs several requests at once, on other threads */
    public ExportPoller(
            List<URI> urls,
            Exporters network,
            Pace pace,
            Receiver<T> receiver,
            Executor executor,
            LongSupplier nanoTime) {
        this.network = network;
        this.pace = pace;
        this.receiver = receiver;
        this.executor = executor;
        this.nanoTime = nanoTime;
        urls.forEach(url -> hosts.add(new Host(url)));
        Collections.shuffle(hosts); // the first has a head start
    }

    /** Starts the look-ups and requests that are due. Must be called often. */
    public synchronized void ask() {
        hosts.forEach(Job::startIfDue);
        (chosen != null ? List.of(chosen) : exporters()).forEach(Job::startIfDue);
    }

    /** Ends all requests and connections. A later {@link #ask} starts afresh. */
    public synchronized void close() {
        exporters().forEach(exporter -> exporter.requests.close());
        hosts.replaceAll(host -> new Host(host.url));
        chosen = null;
    }

    private List<Exporter> exporters() {
        return hosts.stream().flatMap(host -> host.exporters.stream()).toList();
    }

    /** The others get no tag, because a slow link may leave no time for the exporter's wait. */
    private synchronized @Nullable String tagFor(Exporter exporter) {
        return pace.longPolling && exporter.equals(chosen) ? tag : null;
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
        if (download != null && !download.whole()) {
            String reason = "it is starting or has lost many members, and may be missing instances";
            passOver(
                    exporter, new Received<>(receiver.read(download), nanoTime.getAsLong()), reason, pace.afterRefusal);
            return;
        }
        boolean unchanged = true;
        if (download != null) {
            String latest = Exporters.tagOf(download.json());
            unchanged = chosen != null && latest.equals(digest);
            whole = unchanged ? whole : receiver.read(download);
            digest = latest;
            tag = Objects.requireNonNullElse(download.tag(), digest);
        }
        if (unchanged || !pace.longPolling) {
            exporter.pause(pace.longPolling ? beganNanos : nanoTime.getAsLong(), pace.pause);
        }
        if (chosen == null) {
            chosen = exporter;
            for (Exporter any : exporters()) {
                any.problem = null;
                any.partial = null;
                if (!any.equals(exporter)) {
                    any.requests.close();
                }
            }
        }
        receiver.onWhole(Objects.requireNonNull(whole), unchanged, exporter.name);
    }

    private synchronized void passOver(
            Exporter exporter, @Nullable Received<T> partial, String reason, Duration pause) {
        if (!isAwaited(exporter)) {
            return;
        }
        chosen = null;
        exporter.pause(nanoTime.getAsLong(), pause);
        exporter.partial = partial;
        exporter.problem = new Problem(exporter.url, exporter.name, reason);
        List<Exporter> all = exporters();
        List<Problem> problems =
                all.stream().map(any -> any.problem).filter(Objects::nonNull).toList();
        boolean allAsked = problems.size() == all.size() && hosts.stream().noneMatch(host -> host.exporters.isEmpty());
        receiver.onProblem(
                all.stream().map(any -> any.partial).filter(Objects::nonNull).toList(),
                allAsked ? problems : List.of());
    }
}
