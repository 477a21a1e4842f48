package io.gossip.discovery;

import io.gossip.discovery.internal.LargeMetadata;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.internal.Attached;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What one member says about one instance. */
sealed interface Offer {

    /** The member's name, and how far it can be trusted to be running. */
    record Source(String member, boolean suspected, boolean lost) {}

    /** An instance in the member's own process. */
    record Own(Source source, ServiceInstance instance) implements Offer {
        @Override
        public String service() {
            return instance.service();
        }
    }

    /** An instance that has registered with the member. */
    record Proxied(Source source, ProxiedInstance instance) implements Offer {
        @Override
        public String service() {
            return instance.service();
        }
    }

    Source source();

    String service();

    /** All that a member offers: nothing unless it is alive, or was lost together with most others. */
    static List<Offer> of(Member member, @Nullable Attached metadata, @Nullable Attached instances) {
        boolean lost = member.status() == MemberStatus.FAILED && member.suspected();
        if (member.status() != MemberStatus.ALIVE && !lost) {
            return List.of();
        }
        Source source = new Source(member.name(), member.suspected(), lost);
        List<Offer> offers = new ArrayList<>();
        instancesOf(member, metadata).forEach(instance -> offers.add(new Own(source, instance)));
        if (instances != null) {
            ProxiedInstances.in(instances).forEach(instance -> offers.add(new Proxied(source, instance)));
        }
        return offers;
    }

    /**
     * A member's own instances. The tags decide at once which exist, and how calls are routed. Until the rest of their metadata is here,
     * they keep what they had, and new ones are held back while it is awaited.
     */
    static List<ServiceInstance> instancesOf(Member member, @Nullable Attached metadata) {
        if (metadata == null) {
            return ServiceTags.fromMember(member);
        }
        List<ServiceInstance> complete = ServiceTags.read(member, metadata.tags(), LargeMetadata.in(metadata));
        if (metadata.state() == Attached.State.COMPLETE) {
            return complete;
        }
        List<ServiceInstance> instances = new ArrayList<>();
        for (ServiceInstance now : ServiceTags.fromMember(member)) {
            ServiceInstance before = complete.stream()
                    .filter(known -> known.service().equals(now.service()) && known.port() == now.port())
                    .findFirst()
                    .orElse(null);
            if (before != null) {
                instances.add(withMetadataOf(before, now));
            } else if (metadata.state() == Attached.State.MISSING) {
                instances.add(now);
            }
        }
        return List.copyOf(instances);
    }

    private static ServiceInstance withMetadataOf(ServiceInstance before, ServiceInstance now) {
        Map<String, String> metadata = new HashMap<>(now.metadata());
        before.metadata().forEach((key, value) -> {
            if (!LargeMetadata.staysInTags(key)) {
                metadata.put(key, value);
            }
        });
        return new ServiceInstance(
                now.instanceId(),
                now.service(),
                now.host(),
                now.port(),
                now.secure(),
                metadata,
                now.member(),
                now.suspected());
    }
}
