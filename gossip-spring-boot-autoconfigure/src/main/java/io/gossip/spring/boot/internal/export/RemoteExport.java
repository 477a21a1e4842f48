package io.gossip.spring.boot.internal.export;

import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.runtime.Printable;
import io.gossip.spring.boot.internal.ListedServices;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Downloads the services of a cluster of which this application is no member. It stays with the agent that last sent a whole
 * list. Without one it asks all at once, so that a silent agent delays nothing.
 *
 * <p>Unlike an importer, it does not let its request wait for a change. That would hold one of the agent's threads for each
 * caller, and the links between regions need those. One thread at a time may download.
 */
public final class RemoteExport {

    /** What one agent has sent, or why it has sent nothing. */
    private record Reply(
            URI url,
            Exporters.Requests requests,
            Map<String, List<ServiceInstance>> services,
            boolean whole,
            @Nullable String failure) {}

    private record Parsed(Exporters.Download source, Map<String, List<ServiceInstance>> services) {}

    /** Longer than any request. Its thread may die all the same, for instance for lack of memory. */
    private static final int LONGEST_SECONDS = 30;

    private final List<URI> urls;
    private final Exporters exporters;
    private final Executor executor;
    private final Set<Exporters.Requests> open = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Parsed parsed;
    private @Nullable Reply chosen;

    /** @param executor runs several requests at once */
    public RemoteExport(List<URI> urls, Exporters exporters, Executor executor) {
        this.urls = urls;
        this.exporters = exporters;
        this.executor = executor;
    }

    /**
     * Returns the current lists, by names that ignore case. None is empty. If all agents may be missing instances, for instance
     * because they have just started, their instances are added to the known ones.
     *
     * @throws IOException with the reason for each URL, if no agent sends a list
     */
    public Map<String, List<ServiceInstance>> download(Map<String, List<ServiceInstance>> known) throws IOException {
        chosen = chosen == null ? null : ask(chosen.url, chosen.requests);
        if (chosen != null && chosen.whole) {
            return chosen.services;
        }
        chosen = null;
        close();
        BlockingQueue<Reply> answers = new LinkedBlockingQueue<>();
        AtomicInteger expected = new AtomicInteger(urls.size());
        urls.forEach(url -> executor.execute(() -> askEachAddress(url, expected, answers)));
        Map<String, List<ServiceInstance>> partial = null;
        Set<String> failures = new TreeSet<>();
        for (int received = 0; received < expected.get(); received++) {
            Reply answer = take(answers);
            if (answer.whole) {
                chosen = answer;
                open.stream().filter(other -> !other.equals(answer.requests)).forEach(Exporters.Requests::close);
                return answer.services;
            } else if (answer.failure == null) {
                partial = union(partial == null ? known : partial, answer.services);
            } else {
                failures.add(answer.url + ": " + answer.failure);
            }
        }
        if (partial == null) {
            throw new IOException(String.join("; ", failures));
        }
        return partial;
    }

    /** Whether the last download came from an agent that misses no instance. */
    boolean wasWhole() {
        return chosen != null;
    }

    /** Closes all connections. Any thread may call this, and a later download connects again. */
    public void close() {
        for (Exporters.Requests requests : List.copyOf(open)) {
            open.remove(requests);
            requests.close();
        }
    }

    private static Reply take(BlockingQueue<Reply> answers) throws IOException {
        try {
            Reply answer = answers.poll(LONGEST_SECONDS, TimeUnit.SECONDS);
            if (answer == null) {
                throw new IOException("no agent has answered within " + LONGEST_SECONDS + " s");
            }
            return answer;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private void askEachAddress(URI url, AtomicInteger expected, Queue<Reply> answers) {
        List<@Nullable InetAddress> addresses = new ArrayList<>();
        exporters.addressesOf(url).stream()
                .distinct()
                .limit(Exporters.MAX_ADDRESSES)
                .forEach(addresses::add);
        if (addresses.isEmpty()) {
            addresses.add(null);
        }
        expected.addAndGet(addresses.size() - 1);
        for (InetAddress address : addresses) {
            executor.execute(() -> answers.add(ask(url, exporters.to(url, address))));
        }
    }

    private Reply ask(URI url, Exporters.Requests requests) {
        open.add(requests);
        try {
            Exporters.Download download = Objects.requireNonNull(requests.next(null));
            Parsed last = parsed;
            if (last == null
                    || last.source.whole() != download.whole()
                    || !Arrays.equals(last.source.json(), download.json())) {
                last = new Parsed(download, read(download));
                parsed = last;
            }
            return new Reply(url, requests, last.services, download.whole(), null);
        } catch (Throwable e) { // whatever it is, the download waits for an answer
            return new Reply(url, requests, Map.of(), false, Printable.of(String.valueOf(e.getMessage())));
        }
    }

    /** Invalid instances and names are left out without a word: the cluster's own callers cannot use them either. */
    private static Map<String, List<ServiceInstance>> read(Exporters.Download download) throws IOException {
        Map<String, List<ServiceInstance>> services = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        int bytes = 0;
        for (Map.Entry<String, Object> service : download.services().entrySet()) {
            if (Exporters.isServiceName(service.getKey()) && service.getValue() instanceof List<?> entries) {
                List<ProxiedInstance> instances =
                        ListedServices.instances(service.getKey(), entries, 0, RemoteExport::withoutZone, why -> {});
                bytes += instances.stream().mapToInt(ProxiedInstance::bytes).sum();
                services.put(
                        service.getKey(),
                        instances.stream().map(ListedServices::forCallers).toList());
            }
        }
        services.values().removeIf(List::isEmpty);
        if (count(services) > Exporters.MAX_INSTANCES || bytes > Exporters.MAX_BYTES) {
            throw new IOException(
                    "it has more than " + Exporters.MAX_INSTANCES + " instances or " + Exporters.MAX_BYTES + " bytes");
        }
        return services;
    }

    /** The caller's zone means nothing in that cluster. */
    private static Map<String, String> withoutZone(Map<String, String> metadata) {
        metadata.remove("zone");
        return metadata;
    }

    /** A series of partial lists must not grow without limit, so the latest alone counts then. */
    private static Map<String, List<ServiceInstance>> union(
            Map<String, List<ServiceInstance>> known, Map<String, List<ServiceInstance>> live) {
        Map<String, List<ServiceInstance>> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.putAll(known);
        live.forEach((service, instances) -> {
            Map<String, ServiceInstance> byId = new LinkedHashMap<>();
            all.getOrDefault(service, List.of()).forEach(instance -> byId.put(instance.instanceId(), instance));
            instances.forEach(instance -> byId.put(instance.instanceId(), instance));
            all.put(service, List.copyOf(byId.values()));
        });
        return count(all) > Exporters.MAX_INSTANCES ? live : all;
    }

    private static int count(Map<String, List<ServiceInstance>> services) {
        return services.values().stream().mapToInt(List::size).sum();
    }
}
