package io.gossip.agent.eureka;

import io.gossip.agent.eureka.Instance.DataCenter;
import io.gossip.agent.eureka.Instance.Port;
import io.gossip.agent.eureka.Instance.Status;
import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.spring.boot.internal.ImportedService;
import io.gossip.spring.boot.internal.SelfReport;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What Eureka clients see: the instances of the legacy servers, the agents, the members and the imports, each once. */
record AllInstances(List<Instance> onLegacyServers, List<Instance> leased, Catalog catalog) {

    /** A client with both starters would add these to a member's metadata from its copy, long after their end. */
    private static final Set<String> PASSING_REPORTS =
            Set.of(SelfReport.UNHEALTHY, SelfReport.FAILING, SelfReport.WARMTH);

    /** An application with both starters is listed as it has registered itself, unless that is about to end. */
    Map<Key, Instance> byKey() {
        Map<Key, Instance> all = new HashMap<>();
        onLegacyServers.forEach(instance -> all.put(instance.key(), instance));
        leased.forEach(instance -> all.put(instance.key(), instance));
        Set<String> registered = new HashSet<>();
        for (Instance instance : all.values()) {
            if (instance.status() != Status.DOWN) {
                registered.add(endpoint(instance.service(), instance.hostName(), instance.calledPort()));
                registered.add(endpoint(instance.service(), instance.ipAddr(), instance.calledPort()));
            }
        }
        List<ServiceInstance> members = catalog.services().stream()
                .flatMap(service -> catalog.instances(service).stream())
                .filter(offered ->
                        !offered.member().isEmpty() || ImportedService.isImported(offered)) // the others are the leases
                .filter(offered -> !registered.contains(endpoint(offered.service(), offered.host(), offered.port())))
                .toList();
        Set<String> mostlyUnhealthy = mostlyUnhealthy(all.values(), members);
        members.stream()
                .map(offered -> convert(offered, status(offered, mostlyUnhealthy)))
                .forEach(instance -> all.put(instance.key(), instance));
        return all;
    }

    /** Eureka clients do not read what a member reports, but they call no instance that is not up. */
    private static Status status(ServiceInstance offered, Set<String> mostlyUnhealthy) {
        SelfReport report = SelfReport.of(offered.metadata());
        if (report.hintedOnly()) {
            return Status.OUT_OF_SERVICE;
        }
        return report.unhealthy() && !mostlyUnhealthy.contains(offered.service()) ? Status.DOWN : Status.UP;
    }

    /**
     * The services in which more than half of the instances are unhealthy. A client keeps its list until the next fetch,
     * and would not notice that it overloads the rest.
     */
    private static Set<String> mostlyUnhealthy(Collection<Instance> registered, List<ServiceInstance> members) {
        Map<String, Integer> surplus = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        registered.stream()
                .filter(instance -> instance.status() == Status.UP)
                .forEach(instance -> surplus.merge(instance.service(), -1, Integer::sum));
        for (ServiceInstance offered : members) {
            SelfReport report = SelfReport.of(offered.metadata());
            if (!report.hintedOnly()) {
                surplus.merge(offered.service(), report.unhealthy() ? 1 : -1, Integer::sum);
            }
        }
        surplus.values().removeIf(unhealthy -> unhealthy <= 0);
        return surplus.keySet();
    }

    private static String endpoint(String service, String host, int port) {
        return (service + " " + host + " " + port).toLowerCase(Locale.ROOT);
    }

    /** Spring Boot Admin needs the URL of the health check. */
    private static Instance convert(ServiceInstance offered, Status status) {
        Map<String, String> metadata = new HashMap<>(offered.metadata());
        metadata.keySet().removeAll(PASSING_REPORTS);
        String scheme = offered.secure() ? "https" : "http";
        String host = inUrl(offered.host());
        String management = metadata.getOrDefault("management.scheme", scheme) + "://"
                + inUrl(metadata.getOrDefault("management.address", offered.host())) + ":"
                + metadata.getOrDefault("management.port", Integer.toString(offered.port()))
                + metadata.getOrDefault("management.context-path", "/actuator");
        return new Instance(
                new Key(offered.service(), offered.instanceId()),
                host,
                offered.host(),
                new Port(offered.port(), !offered.secure()),
                new Port(offered.secure() ? offered.port() : 443, offered.secure()),
                Map.of(
                        Instance.VIP,
                        offered.service(),
                        Instance.SECURE_VIP,
                        offered.service(),
                        "homePageUrl",
                        scheme + "://" + host + ":" + offered.port() + "/",
                        "statusPageUrl",
                        management + "/info",
                        "healthCheckUrl",
                        management + "/health"),
                DataCenter.OWN,
                Instance.DEFAULT_RENEWAL_SECONDS,
                Instance.DEFAULT_LEASE_SECONDS,
                0,
                status,
                Status.UNKNOWN,
                metadata);
    }

    /** Clients put the host name into URLs as it is. */
    private static String inUrl(String host) {
        return host.indexOf(':') < 0 ? host : "[" + host + "]";
    }
}
