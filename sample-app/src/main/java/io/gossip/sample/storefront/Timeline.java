package io.gossip.sample.storefront;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.ServiceTags;
import io.gossip.spring.boot.event.GossipMemberChangedEvent;
import io.gossip.spring.boot.event.GossipMemberFailedEvent;
import io.gossip.spring.boot.event.GossipMemberJoinedEvent;
import io.gossip.spring.boot.event.GossipMemberLeftEvent;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;

/** Records events of the cluster's members, and since when each member has had its status. */
public class Timeline {

    private static final int LENGTH = 100;

    private final Clock clock;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private final Map<String, Instant> since = new HashMap<>();
    private long added;

    Timeline(Clock clock) {
        this.clock = clock;
    }

    @EventListener
    void on(GossipMemberJoinedEvent event) {
        add(Kind.JOINED, event.member().name());
    }

    @EventListener
    void on(GossipMemberLeftEvent event) {
        add(Kind.LEFT, event.member().name());
    }

    @EventListener
    void on(GossipMemberFailedEvent event) {
        add(Kind.FAILED, event.member().name());
    }

    @EventListener
    void on(GossipMemberChangedEvent event) {
        String offered = ServiceTags.fromMember(event.member()).stream()
                .map(ServiceInstance::service)
                .collect(Collectors.joining(", "));
        add(Kind.CHANGED, event.member().name(), "offers " + (offered.isEmpty() ? "nothing" : offered));
    }

    /**
     * Adds an entry.
     *
     * @param kind the event
     * @param member name of the member
     */
    public void add(Kind kind, String member) {
        add(kind, member, null);
    }

    private synchronized void add(Kind kind, String member, @Nullable String detail) {
        Instant now = clock.instant();
        if (kind.changesStatus()) {
            since.put(member, now);
        }
        added++;
        entries.addFirst(new Entry(added, now, kind, member, detail));
        if (entries.size() > LENGTH) {
            entries.removeLast();
        }
    }

    /** The entries, newest first. */
    synchronized List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** When the current status of a member began. */
    synchronized Optional<Instant> since(String member) {
        return Optional.ofNullable(since.get(member));
    }

    /**
     * An entry.
     *
     * @param number counted from 1
     * @param at time of the event
     * @param kind the event
     * @param member name of the member
     * @param detail additional text, if any
     */
    record Entry(
            long number,
            Instant at,
            Kind kind,
            String member,
            @Nullable String detail) {}

    /** Kinds of events. */
    public enum Kind {
        /** The member joined or rejoined. */
        @JsonProperty("joined")
        JOINED,
        /** The member left on purpose. */
        @JsonProperty("left")
        LEFT,
        /** The member failed. */
        @JsonProperty("failed")
        FAILED,
        /** The member's tags changed. */
        @JsonProperty("changed")
        CHANGED,
        /** The demo started the process. */
        @JsonProperty("started")
        STARTED,
        /** The demo requested a graceful shutdown. */
        @JsonProperty("stopped")
        STOPPED,
        /** The demo killed the process. */
        @JsonProperty("killed")
        KILLED,
        /** The demo made its calls fail. */
        @JsonProperty("failing")
        FAILING,
        /** The demo made its calls hang. */
        @JsonProperty("hanging")
        HANGING,
        /** The demo slowed its calls down. */
        @JsonProperty("slow")
        SLOW,
        /** The demo made it well again. */
        @JsonProperty("recovered")
        RECOVERED,
        /** The process ended unexpectedly. */
        @JsonProperty("crashed")
        CRASHED;

        private boolean changesStatus() {
            return this == JOINED || this == LEFT || this == FAILED;
        }
    }
}
