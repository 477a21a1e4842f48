package io.gossip.spring.boot.registry;

import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.ServiceRegistration;
import io.gossip.discovery.ServiceTags;
import io.gossip.serf.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The offered services as tags.
 *
 * @param tags the tags of the services
 * @param instanceIds the id under which other nodes list each service
 * @param suffixes what follows the names of each service's tags, in the order of the services
 */
record OfferedTags(
        Map<String, String> tags,
        Map<GossipRegistration, String> instanceIds,
        Map<GossipRegistration, String> suffixes) {

    static final OfferedTags NONE = new OfferedTags(Map.of(), Map.of(), Map.of());

    /**
     * Converts services to tags. If none is offered, the port and host of the first registered service are kept, so
     * that callers that know its address from another registry can tell that it is out of service.
     *
     * @param offered the services to offer; the first one gets no suffix
     * @param registered all reachable services, offered or not, with their values
     * @param self the node
     */
    static OfferedTags of(
            List<GossipRegistration> offered, Map<GossipRegistration, ServiceRegistration> registered, Member self) {
        Map<String, String> tags = new TreeMap<>(
                ServiceTags.toTags(offered.stream().map(registered::get).toList(), Map.of()));
        if (offered.isEmpty() && !registered.isEmpty()) {
            tags.putAll(
                    ServiceTags.toTags(List.of(registered.values().iterator().next()), Map.of()));
            tags.keySet().retainAll(Set.of(ServiceTags.PORT, ServiceTags.HOST));
        }
        // ServiceTags chooses the suffixes; parse the tags as other nodes do to find them.
        List<ServiceInstance> listed = new ArrayList<>(ServiceTags.fromMember(
                new Member(self.name(), self.address(), tags, self.status(), self.versions(), self.incarnation())));
        Map<GossipRegistration, String> ids = new LinkedHashMap<>();
        Map<GossipRegistration, String> suffixes = new LinkedHashMap<>();
        for (GossipRegistration registration : offered) {
            ServiceInstance instance = take(Objects.requireNonNull(registered.get(registration)), self, listed);
            String suffix =
                    instance.instanceId().substring(self.name().length()).replaceFirst("^/", ".");
            suffixes.put(registration, suffix);
            String chosen = registration.chosenId();
            if (chosen != null) {
                tags.put(ServiceTags.ID + suffix, chosen);
            }
            ids.put(registration, chosen != null ? chosen : instance.instanceId());
        }
        return new OfferedTags(tags, ids, suffixes);
    }

    /**
     * The tags for one entry of the services' current reports. A tag without a suffix holds for all services, so another
     * application has to contradict the first one. Metadata that the application sets itself takes precedence.
     *
     * @param neutral the value that means the same as none
     */
    Map<String, String> reported(String key, String neutral) {
        Map<String, String> reported = new HashMap<>();
        suffixes.forEach((service, suffix) -> {
            Map<String, String> report = service.report();
            if (report != null && (report.containsKey(key) || reported.containsKey(key))) {
                reported.put(key + suffix, report.getOrDefault(key, neutral));
            }
        });
        reported.keySet().removeAll(tags.keySet());
        return reported;
    }

    private static ServiceInstance take(ServiceRegistration service, Member self, List<ServiceInstance> listed) {
        String host = service.host() != null
                ? service.host()
                : self.address().socketAddress().getAddress().getHostAddress();
        ServiceInstance found = listed.stream()
                .filter(instance -> instance.service().equals(service.service())
                        && instance.port() == service.port()
                        && instance.host().equals(host))
                .findFirst()
                .orElseThrow();
        listed.remove(found);
        return found;
    }
}
