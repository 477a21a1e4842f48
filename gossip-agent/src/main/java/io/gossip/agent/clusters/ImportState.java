package io.gossip.agent.clusters;

import io.gossip.agent.internal.RateLimitedLog;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.spring.boot.internal.export.ExportPoller;
import io.gossip.spring.boot.internal.export.ExportPoller.Received;
import io.gossip.spring.boot.internal.export.Exporters;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What an import has received from its {@link ExportPoller}, and whether that is still current. Any thread may read it. */
final class ImportState implements ExportPoller.Receiver<Map<String, List<ProxiedInstance>>> {

    /** Long enough to wait for one frozen exporter, and to ask the others. */
    static final Duration STALE_AFTER = Duration.ofSeconds(10);

    /** Between the requests to an exporter that has no news. A proxy may keep them from waiting there. */
    static final Duration PAUSE = Duration.ofSeconds(1);

    static final ExportPoller.Pace PACE = new ExportPoller.Pace(true, PAUSE, PAUSE);

    /** Long enough for two exporters to restart one after the other. Then something is wrong, even if the import is empty. */
    static final Duration PARTIAL_FOR = Export.CUT_OFF_FOR.multipliedBy(2);

    private static final Logger log = LoggerFactory.getLogger(ImportState.class);

    /** The instances of one service in one answer. */
    record Listing(List<ProxiedInstance> instances, Duration age) {}

    private final ImportSettings settings;
    private final ExportReader reader;
    private final Runnable countFailure;
    private final LongSupplier nanoTime;
    private final RateLimitedLog warnings = new RateLimitedLog(log);
    private volatile Received<Map<String, List<ProxiedInstance>>> whole;
    private volatile List<Received<Map<String, List<ProxiedInstance>>>> partials = List.of();
    private volatile long answeredNanos;

    /** Until when the list counts as confirmed. */
    private volatile long currentUntilNanos;

    ImportState(ImportSettings settings, ExportReader reader, Runnable countFailure, LongSupplier nanoTime) {
        this.settings = settings;
        this.reader = reader;
        this.countFailure = countFailure;
        this.nanoTime = nanoTime;
        this.whole = new Received<>(Map.of(), nanoTime.getAsLong());
        this.answeredNanos = whole.nanos();
        this.currentUntilNanos = whole.nanos();
    }

    @Override
    public Map<String, List<ProxiedInstance>> read(Exporters.Download download) throws IOException {
        return reader.read(download);
    }

    @Override
    public void onWhole(Map<String, List<ProxiedInstance>> export, boolean unchanged, String exporter) {
        long now = nanoTime.getAsLong();
        if (unchanged) {
            reader.unchanged();
        } else if (now - currentUntilNanos >= 0) {
            log.info("Importing {} from {} at {}", String.join(", ", settings.services()), settings.name(), exporter);
        }
        whole = new Received<>(export, now);
        partials = List.of();
        answeredNanos = now;
        currentUntilNanos = now + STALE_AFTER.toNanos();
    }

    @Override
    public void onProblem(
            List<Received<Map<String, List<ProxiedInstance>>>> partial, List<ExportPoller.Problem> problems) {
        // The list stays current until the next answer is due, so that members hear nothing of a change of the
        // exporter.
        long soon = nanoTime.getAsLong() + PAUSE.toNanos() * 3 / 2;
        currentUntilNanos = soon - currentUntilNanos < 0 ? soon : currentUntilNanos;
        partials = partial;
        partial.forEach(one -> answeredNanos = one.nanos() - answeredNanos > 0 ? one.nanos() : answeredNanos);
        if (partial.isEmpty() || since(whole.nanos()).compareTo(PARTIAL_FOR) > 0) {
            countFailure.run(); // as with a whole export, one exporter that answers is enough
        }
        if (!problems.isEmpty()) {
            warnings.warn(
                    "link",
                    (partial.isEmpty() ? "Cannot import from " : "Cannot get the whole list from ") + settings.name()
                            + ", and will keep trying: "
                            + problems.stream()
                                    .map(any -> any.exporter() + " (" + any.reason() + ")")
                                    .collect(Collectors.joining(", ")));
        }
    }

    /** Since the last whole or partial export, or since the start if there was none. */
    Duration age() {
        return since(answeredNanos);
    }

    /** The whole list of a service, the same object until the export changes; null unless an exporter keeps confirming it. */
    @Nullable
    Listing whole(String localName) {
        return nanoTime.getAsLong() - currentUntilNanos >= 0 ? null : listing(whole, localName);
    }

    /** What each exporter that sends partial exports knows of a service. */
    List<Listing> partial(String localName) {
        return partials.stream()
                .map(one -> listing(one, localName))
                .filter(one -> one.age.compareTo(STALE_AFTER) < 0)
                .toList();
    }

    private Listing listing(Received<Map<String, List<ProxiedInstance>>> one, String localName) {
        return new Listing(one.export().getOrDefault(localName, List.of()), since(one.nanos()));
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(nanoTime.getAsLong() - nanos);
    }
}
