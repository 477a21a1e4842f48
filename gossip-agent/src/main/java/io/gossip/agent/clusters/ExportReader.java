package io.gossip.agent.clusters;

import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.spring.boot.internal.ImportedService;
import io.gossip.spring.boot.internal.ListedServices;
import io.gossip.spring.boot.internal.export.Exporters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Turns the answer of another cluster, which may contain anything, into instances under the names that they have here. Not
 * thread-safe.
 *
 * <p>An answer that exceeds the {@link ImportQuota} of the import or a limit of {@link ListedServices} is ignored as a whole,
 * so the last list becomes stale. An instance that is too large or malformed is left out.
 */
final class ExportReader {

    private record Omission(String service, String reason) {}

    private final ImportSettings settings;
    private final ImportQuota quota;
    private final BiConsumer<String, String> ignored;
    private final List<Omission> omissions = new ArrayList<>();

    /** @param ignored is told the name of a service, and why it, or one of its instances, is left out */
    ExportReader(ImportSettings settings, ImportQuota quota, BiConsumer<String, String> ignored) {
        this.settings = settings;
        this.quota = quota;
        this.ignored = ignored;
    }

    /**
     * Returns a list for each imported service.
     *
     * @throws IOException if the answer is no export, or exceeds a limit
     */
    Map<String, List<ProxiedInstance>> read(Exporters.Download answer) throws IOException {
        omissions.clear();
        Map<String, Object> exported = answer.services();
        Map<String, List<ProxiedInstance>> services = new HashMap<>();
        int count = 0;
        int bytes = 0;
        for (String service : settings.services()) {
            String name = settings.localName(service);
            services.put(name, List.of());
            if (!(exported.get(service) instanceof List<?> entries)) {
                leaveOut(service, "that cluster does not export it");
                continue;
            }
            count += entries.size();
            requireQuota(count, bytes);
            List<ProxiedInstance> instances = ListedServices.instances(
                    name, entries, ServiceCopy.LINKED_VERSION, this::imported, why -> leaveOut(service, why));
            bytes += instances.stream().mapToInt(ProxiedInstance::bytes).sum();
            requireQuota(count, bytes);
            services.put(name, instances);
        }
        return services;
    }

    /** Reports again what the last answer lacked. An alert needs a counter that rises for as long as the fault lasts. */
    void unchanged() {
        omissions.forEach(omission -> ignored.accept(omission.service, omission.reason));
    }

    private void leaveOut(String service, String reason) {
        omissions.add(new Omission(service, reason));
        ignored.accept(service, reason);
    }

    private void requireQuota(int count, int bytes) throws IOException {
        if (count > quota.instances() || bytes > quota.bytes()) {
            throw new IOException("it has more than the " + quota.instances() + " instances or " + quota.bytes()
                    + " bytes that this import may hold");
        }
    }

    private Map<String, String> imported(Map<String, String> metadata) {
        metadata.put(ImportedService.IMPORTED_FROM, settings.name());
        // Both regions may have a zone named "a".
        metadata.computeIfPresent("zone", (key, zone) -> settings.name() + "/" + zone);
        return metadata;
    }
}
