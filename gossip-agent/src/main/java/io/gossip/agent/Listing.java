package io.gossip.agent;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/** Members and services as other programs get them, from the commands and from the file. They rely on the names of the fields. */
final class Listing {

    record Node(String name, String address, boolean suspected, Map<String, String> tags) {}

    record Instance(
            String id, String host, int port, boolean secure, boolean suspected, Map<String, String> metadata) {}

    private Listing() {}

    /** Without those that are leaving, have left or have failed. */
    static List<Node> members(List<Member> members) {
        return members.stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(member -> new Node(member.name(), member.address().toString(), member.suspected(), member.tags()))
                .sorted(Comparator.comparing(Node::name))
                .toList();
    }

    /** Returns a new map, sorted by name. */
    static Map<String, List<Instance>> services(Catalog catalog) {
        Map<String, List<Instance>> services = new TreeMap<>();
        for (String service : catalog.services()) {
            services.put(
                    service,
                    catalog.instances(service).stream()
                            .map(Listing::instance)
                            .sorted(Comparator.comparing(Instance::id))
                            .toList());
        }
        return services;
    }

    private static Instance instance(ServiceInstance instance) {
        return new Instance(
                instance.instanceId(),
                instance.host(),
                instance.port(),
                instance.secure(),
                instance.suspected(),
                instance.metadata());
    }

    static String json(Object value) {
        return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n";
    }
}
