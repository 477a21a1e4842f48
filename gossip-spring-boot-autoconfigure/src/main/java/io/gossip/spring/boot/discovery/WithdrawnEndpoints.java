package io.gossip.spring.boot.discovery;

import io.gossip.discovery.ServiceTags;
import io.gossip.runtime.NamedList;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import java.net.InetAddress;
import java.time.Duration;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints that members have announced, but do not offer now: the member has left or failed, or has taken its service
 * out of service, which leaves the tag {@code port} without {@code service}. Other registries list such instances for
 * minutes, or forever.
 *
 * <p>The endpoints of members that have left expire after {@link #LEFT_HOLDS_FOR}, because an instance may return at
 * the same address without gossip, in another registry. Those of failed members stay until the cluster removes the
 * member.
 *
 * <p>If an application drops the starter and stays in another registry, callers avoid its address for minutes, or for
 * up to a day if it had crashed. A deployment with {@code gossip.registration.enabled=false} in between prevents that.
 */
final class WithdrawnEndpoints {

    /** With Eureka's default timers, an instance that did not deregister stays listed for up to 335 s. */
    static final Duration LEFT_HOLDS_FOR = Duration.ofMinutes(6);

    private static final String PORT_WITH_SUFFIX = ServiceTags.PORT + ".";

    /**
     * How many members announce an endpoint, by what they do with it.
     *
     * @param leftAt since when a member that has left announces it
     */
    private record Use(String key, Endpoint endpoint, int offered, int withdrawn, int left, long leftAt) {

        boolean isWithdrawn(long nanos) {
            return offered == 0 && (withdrawn > 0 || (left > 0 && nanos - leftAt < LEFT_HOLDS_FOR.toNanos()));
        }
    }

    /** The withdrawn endpoints at one moment. A view, so that a change of one member does not copy the others. */
    private static final class View extends AbstractSet<Endpoint> {

        private final NamedList<Use> uses;
        private final long nanos;

        View(NamedList<Use> uses, long nanos) {
            this.uses = uses;
            this.nanos = nanos;
        }

        @Override
        public boolean contains(Object other) {
            Use use = other instanceof Endpoint endpoint ? uses.find(key(endpoint)) : null;
            return use != null && use.isWithdrawn(nanos);
        }

        @Override
        public Iterator<Endpoint> iterator() {
            return all().iterator();
        }

        @Override
        public int size() {
            return (int) all().count();
        }

        private Stream<Endpoint> all() {
            return uses.all().stream().filter(use -> use.isWithdrawn(nanos)).map(Use::endpoint);
        }
    }

    private record Snapshot(List<Member> members, NamedList<Use> uses, View endpoints) {}

    private final Supplier<List<Member>> members;
    private final LongSupplier nanoTime;
    private volatile Snapshot last;

    /**
     * Creates the set.
     *
     * @param members returns the same list until something changes, like {@link io.gossip.serf.Serf#members}
     * @param nanoTime the clock
     */
    WithdrawnEndpoints(Supplier<List<Member>> members, LongSupplier nanoTime) {
        this.members = members;
        this.nanoTime = nanoTime;
        NamedList<Use> none = new NamedList<>(List.of(), Use::key);
        this.last = new Snapshot(List.of(), none, new View(none, nanoTime.getAsLong()));
    }

    /** Returns the same set until members change or an endpoint may have expired. */
    @SuppressWarnings("ReferenceEquality") // the list is the same object until something changes
    Set<Endpoint> current() {
        List<Member> now = members.get();
        Snapshot known = last;
        long nanos = nanoTime.getAsLong();
        boolean recent = nanos - known.endpoints.nanos < LEFT_HOLDS_FOR.toNanos() / 10;
        return known.members == now && recent ? known.endpoints : follow(known, now, nanos, recent);
    }

    private Set<Endpoint> follow(Snapshot known, List<Member> now, long nanos, boolean recent) {
        Map<String, Use> touched = new HashMap<>();
        NamedList.changes(known.members, now, Member::name, (before, after) -> {
            count(after, 1, known.uses, touched, nanos);
            count(before, -1, known.uses, touched, nanos);
        });
        NamedList<Use> uses = known.uses;
        boolean same = recent;
        for (Use use : touched.values()) {
            uses = use.offered + use.withdrawn + use.left == 0 ? uses.without(use.key) : uses.with(use);
            same &= use.left == 0 && use.isWithdrawn(nanos) == known.endpoints.contains(use.endpoint);
        }
        View endpoints = same ? known.endpoints : new View(uses, nanos);
        last = new Snapshot(now, uses, endpoints);
        return endpoints;
    }

    private static void count(
            @Nullable Member member, int step, NamedList<Use> known, Map<String, Use> touched, long nanos) {
        if (member == null) {
            return;
        }
        member.tags().forEach((tag, value) -> {
            Endpoint endpoint = announced(member, tag, value);
            if (endpoint == null) {
                return;
            }
            String key = key(endpoint);
            Use use = touched.containsKey(key) ? touched.get(key) : known.find(key);
            use = use != null ? use : new Use(key, endpoint, 0, 0, 0, nanos);
            String service = ServiceTags.SERVICE + tag.substring(ServiceTags.PORT.length());
            boolean left = member.status() == MemberStatus.LEFT;
            boolean offered = member.status() == MemberStatus.ALIVE
                    && !member.tags().getOrDefault(service, "").isEmpty();
            touched.put(
                    key,
                    new Use(
                            key,
                            endpoint,
                            use.offered + (offered ? step : 0),
                            use.withdrawn + (offered || left ? 0 : step),
                            use.left + (left ? step : 0),
                            use.left > 0 ? use.leftAt : nanos));
        });
    }

    private static String key(Endpoint endpoint) {
        return endpoint.port() + " "
                + (endpoint.host() instanceof InetAddress address
                        ? Arrays.toString(address.getAddress())
                        : endpoint.host());
    }

    private static @Nullable Endpoint announced(Member member, String key, String value) {
        if (!key.equals(ServiceTags.PORT) && !key.startsWith(PORT_WITH_SUFFIX)) {
            return null;
        }
        String host = member.tags().getOrDefault(ServiceTags.HOST + key.substring(ServiceTags.PORT.length()), "");
        try {
            int port = Integer.parseInt(value);
            return host.isEmpty()
                    ? new Endpoint(member.address().socketAddress().getAddress(), port)
                    : Endpoint.of(host, port);
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
