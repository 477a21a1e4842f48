package io.gossip.agent.clusters;

import io.gossip.agent.internal.Complaints;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.runtime.Printable;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps asking one other cluster for its export. It stays with one exporter until that fails, because two of them learn of a
 * change at different times. One thread calls {@link #ask}, and any may read the result.
 */
final class Link {

    /** Long enough to wait for one frozen exporter, and to ask the next one. */
    static final Duration STALE_AFTER = Duration.ofSeconds(10);

    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(Link.class);

    /** Sends one request; see {@link ExportClient#next}. */
    interface Exporters {
        ExportClient.@Nullable Download next(URI url, @Nullable String known) throws IOException;
    }

    private record Heard(Map<String, List<ProxiedInstance>> services, long nanos) {}

    private final ImportSettings settings;
    private final Exporters exporters;
    private final ExportReader reader;
    private final Runnable countFailure;
    private final LongSupplier nanoTime;
    private final Complaints complaints = new Complaints(log);
    private int current;
    private @Nullable String tag;
    private volatile Heard heard;
    private volatile boolean failing = true;
    private long failedNanos;

    Link(
            ImportSettings settings,
            Exporters exporters,
            ExportReader reader,
            Runnable countFailure,
            LongSupplier nanoTime) {
        this.settings = settings;
        this.exporters = exporters;
        this.reader = reader;
        this.countFailure = countFailure;
        this.nanoTime = nanoTime;
        this.current = ThreadLocalRandom.current().nextInt(settings.urls().size());
        this.heard = new Heard(Map.of(), nanoTime.getAsLong());
        this.failedNanos = heard.nanos - PAUSE_AFTER_FAILURE.toNanos();
    }

    /** Waits for the next answer of any exporter, unless all have just failed. */
    void ask() {
        if (failing && nanoTime.getAsLong() - failedNanos < PAUSE_AFTER_FAILURE.toNanos()) {
            return;
        }
        List<String> failures = new ArrayList<>();
        while (failures.size() < settings.urls().size()) {
            URI url = settings.urls().get(current);
            try {
                ask(url);
                return;
            } catch (IOException e) {
                countFailure.run();
                failures.add(url.getAuthority() + " (" + Printable.of(String.valueOf(e.getMessage())) + ")");
                current = (current + 1) % settings.urls().size();
                tag = null; // a slow link may leave no time for the exporter's wait
            }
        }
        failing = true;
        failedNanos = nanoTime.getAsLong();
        complaints.warn(
                "link",
                "Cannot import from " + settings.name() + ", and will keep trying: " + String.join(", ", failures));
    }

    private void ask(URI url) throws IOException {
        ExportClient.Download download = exporters.next(url, tag);
        heard = new Heard(download == null ? heard.services : reader.read(download.json()), nanoTime.getAsLong());
        if (download == null) {
            reader.unchanged();
        } else {
            tag = download.tag();
        }
        if (failing) {
            failing = false;
            log.info(
                    "Importing {} from {} at {}",
                    String.join(", ", settings.services()),
                    settings.name(),
                    url.getAuthority());
        }
    }

    /** Since the last answer, or since the start if there was none. */
    Duration age() {
        long last = heard.nanos;
        return Duration.ofNanos(nanoTime.getAsLong() - last);
    }

    /** The instances of a service, the same object until the export changes; null unless the link works. */
    @Nullable
    List<ProxiedInstance> instancesOf(String localName) {
        return failing || age().compareTo(STALE_AFTER) >= 0 ? null : heard.services.get(localName);
    }
}
