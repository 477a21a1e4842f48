package io.gossip.spring.boot.actuate;

import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.ServiceRegistration;
import io.gossip.internal.Secrets;
import io.gossip.runtime.ConfigurationException;
import io.gossip.spring.boot.actuate.MonitoredInstances.Monitored;
import io.gossip.spring.boot.internal.ImportedService;
import io.gossip.wire.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.util.StringUtils;

/**
 * The actuator endpoint {@code gossiptargets}: the instances of the cluster in the format of Prometheus' {@code http_sd}.
 * Metadata comes from other nodes, and Prometheus discards the whole answer if one name in it is invalid.
 *
 * <p>Imported instances are listed only if the request names their service, because the other cluster has a Prometheus
 * of its own.
 */
@WebEndpoint(id = "gossiptargets", defaultAccess = Access.READ_ONLY)
final class GossipTargetsEndpoint {

    private static final String META = "__meta_gossip_";
    private static final Pattern NOT_IN_A_LABEL_NAME = Pattern.compile("[^A-Za-z0-9_]");

    /** The type keeps the application's settings for Jackson away from the answer. */
    static final class TargetGroups extends ArrayList<Map<String, Object>> implements OperationResponseBody {
        private static final long serialVersionUID = 1L;
    }

    private final MonitoredInstances instances;

    GossipTargetsEndpoint(MonitoredInstances instances) {
        this.instances = instances;
    }

    /**
     * One group for each instance. Prometheus does not accept the actuator's own media type.
     *
     * @param service the name of a service, in any case; null for all but those of other clusters, which have their own Prometheus
     */
    @ReadOperation(produces = "application/json")
    public TargetGroups targets(@Nullable String service) {
        TargetGroups groups = new TargetGroups();
        for (Monitored monitored : instances.current()) {
            if (service == null
                    ? !ImportedService.isImported(monitored.instance())
                    : service.equalsIgnoreCase(monitored.instance().service())) {
                groups.add(new TreeMap<>(
                        Map.of("targets", List.of(address(monitored.instance())), "labels", labels(monitored))));
            }
        }
        return groups;
    }

    private static Map<String, String> labels(Monitored monitored) {
        ServiceInstance instance = monitored.instance();
        Map<String, String> labels = new TreeMap<>();
        labels.put("__scheme__", scheme(instance));
        labels.put("__metrics_path__", path(instance.metadata()));
        labels.put("service", instance.service());
        String zone = instance.metadata().get("zone");
        if (zone != null) {
            labels.put("zone", zone);
        }
        labels.put(META + "instance", instance.instanceId());
        labels.put(META + "state", monitored.state().name().toLowerCase(Locale.ROOT));
        Secrets.mask(instance.metadata())
                .forEach((key, value) -> labels.putIfAbsent(
                        META + "metadata_" + NOT_IN_A_LABEL_NAME.matcher(key).replaceAll("_"), value));
        return labels;
    }

    /** The address of the actuator, or that of the service if the metadata is invalid. */
    private static String address(ServiceInstance instance) {
        Map<String, String> metadata = instance.metadata();
        try {
            ServiceRegistration actuator = new ServiceRegistration(
                    instance.service(),
                    Integer.parseInt(metadata.getOrDefault("management.port", Integer.toString(instance.port()))),
                    false,
                    metadata.get("management.address"),
                    Map.of());
            return Address.text(Objects.requireNonNullElse(actuator.host(), instance.host()), actuator.port());
        } catch (NumberFormatException | ConfigurationException invalid) {
            return Address.text(instance.host(), instance.port());
        }
    }

    private static String scheme(ServiceInstance instance) {
        String scheme = instance.metadata().getOrDefault("management.scheme", instance.secure() ? "https" : "http");
        return scheme.equalsIgnoreCase("https") ? "https" : "http";
    }

    private static String path(Map<String, String> metadata) {
        String actuator = metadata.getOrDefault("management.context-path", "/actuator");
        String path = metadata.getOrDefault(
                "prometheus.path", StringUtils.trimTrailingCharacter(actuator, '/') + "/prometheus");
        return path.startsWith("/") ? path : "/" + path;
    }
}
