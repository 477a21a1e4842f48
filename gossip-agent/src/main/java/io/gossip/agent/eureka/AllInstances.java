package io.gossip.agent.eureka;

import io.gossip.agent.eureka.Instance.DataCenter;
import io.gossip.agent.eureka.Instance.Port;
import io.gossip.agent.eureka.Instance.Status;
import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** What Eureka clients see: the instances of the old servers, the agents and the members, each once. */
record AllInstances(List<Instance> onOldServers, List<Instance> leased, Catalog catalog) {

    /** An application with both starters is listed as it has registered itself, unless that is about to end. */
    Map<Key, Instance> byKey() {
        Map<Key, Instance> all = new HashMap<>();
        onOldServers.forEach(instance -> all.put(instance.key(), instance));
        leased.forEach(instance -> all.put(instance.key(), instance));
        Set<String> registered = new HashSet<>();
        for (Instance instance : all.values()) {
            if (instance.status() != Status.DOWN) {
                registered.add(endpoint(instance.service(), instance.hostName(), instance.calledPort()));
                registered.add(endpoint(instance.service(), instance.ipAddr(), instance.calledPort()));
            }
        }
        catalog.services().stream()
                .flatMap(service -> catalog.instances(service).stream())
                .filter(offered -> !offered.member().isEmpty()) // the others are the leases
                .filter(offered -> !registered.contains(endpoint(offered.service(), offered.host(), offered.port())))
                .map(AllInstances::convert)
                .forEach(instance -> all.put(instance.key(), instance));
        return all;
    }

    private static String endpoint(String service, String host, int port) {
        return (service + " " + host + " " + port).toLowerCase(Locale.ROOT);
    }

    /** Spring Boot Admin needs the URL of the health check. */
    private static Instance convert(ServiceInstance offered) {
        Map<String, String> metadata = offered.metadata();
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
                Status.UP,
                Status.UNKNOWN,
                metadata);
    }

    /** Clients put the host name into URLs as it is. */
    private static String inUrl(String host) {
        return host.indexOf(':') < 0 ? host : "[" + host + "]";
    }
}
