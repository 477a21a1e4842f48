package io.gossip.simulator.check;

import io.gossip.serf.Coalescing;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.SerfNode;
import io.gossip.serf.UserEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What Serf delivers to the application of a process: changes of members, user events, and the end of each query. */
final class DeliveryRules extends Rules {

    /** Events are remembered this many times as long as they are sent to others. */
    private static final int LONGER = 16;

    /** Beside the queries of the application, a node may let the others vote on its name. */
    private static final int VOTES = 1;

    /** For the timeouts of the simulated queries, which are up to ten seconds. */
    private static final long TOLERANCE = Lateness.drift(10_000_000_000L);

    /** How long changes of members are collected. */
    private static final Coalescing PERIODS = new Coalescing(Duration.ofSeconds(1), Duration.ofMillis(300));

    /** Including those that were delivered to earlier processes with the same snapshot file. */
    private final Set<UserEvent> delivered =
            process.life().hasSnapshot() ? history().deliveredTo(process.name()) : new HashSet<>();

    private final Lateness lateEnd = new Lateness(process, Lateness::working);
    private final Lateness lateChanges = new Lateness(process, Lateness::working);
    private int handledEvents;

    /** By name, the last change of each member that was reported and not removed. */
    private final Map<String, MemberEvent.Type> reported = new HashMap<>();

    private boolean hasReportedAll = true;

    /** When the next query must end. */
    private long nextEnd = Long.MAX_VALUE;

    private long newest;

    DeliveryRules(ObservedNode process, Checker checker) {
        super(process, checker);
        process.life().serf().ifPresent(serf -> serf.subscribe(PERIODS, this::reported));
    }

    @Override
    void stepped(Step step) {
        SerfNode serf = process.life().serf().orElse(null);
        if (serf == null) {
            return;
        }
        List<UserEvent> events = process.life().userEvents();
        while (handledEvents < events.size()) {
            delivered(events.get(handledEvents++), (long) LONGER * serf.config().eventBuffer());
        }
        reportsMembers(step);
        queriesEnd(serf, process.life().openQueries());
    }

    private void reportsMembers(Step step) {
        if (!step.changes().isEmpty()) {
            hasReportedAll = reportedMembers().equals(members());
        }
        if (lateChanges.of("members", !hasReportedAll)
                > PERIODS.coalescePeriod().toNanos() + TOLERANCE) {
            violated(Safety.S28, "it has reported " + reportedMembers() + " instead of " + members());
        }
    }

    /** The application gets changes of members, at most one for each member. */
    private void reported(List<MemberEvent> together) {
        count("member changes reported together");
        Set<String> names = new HashSet<>();
        for (MemberEvent change : together) {
            String name = change.member().name();
            MemberEvent.Type type = change.type();
            MemberEvent.Type before = reported.get(name);
            boolean isNews = switch (type) {
                case UPDATE -> before == MemberEvent.Type.JOIN;
                case REAP -> reported.remove(name) != null;
                case JOIN, LEAVE, FAILED ->
                    reported.put(name, type) != type && (before != null || type == MemberEvent.Type.JOIN);
            };
            if (!isNews || !names.add(name)) {
                violated(Safety.S28, "it reports " + change + " after " + before + ", together with " + names);
            }
        }
        lateChanges.clear();
        hasReportedAll = reportedMembers().equals(members());
    }

    private Set<String> reportedMembers() {
        return reported.keySet().stream()
                .filter(name -> reported.get(name) == MemberEvent.Type.JOIN)
                .collect(Collectors.toSet());
    }

    private Set<String> members() {
        return process.beliefs().values().stream()
                .filter(Belief::isMember)
                .map(belief -> belief.node().name())
                .collect(Collectors.toSet());
    }

    private void delivered(UserEvent event, long window) {
        count("user event delivered");
        // An event that arrives late does not say whether it may replace others.
        if (!delivered.add(new UserEvent(event.name(), event.payload(), event.time(), false))) {
            violated(Safety.S24, "it delivers another time: " + event);
        }
        if (newest - event.time() >= window) {
            violated(Safety.S24, "it delivers " + event + " after one of time " + newest);
        }
        newest = Math.max(newest, event.time());
    }

    private void queriesEnd(SerfNode serf, List<Long> open) {
        long next = open.stream().mapToLong(deadline -> deadline).min().orElse(Long.MAX_VALUE);
        if (nextEnd <= process.now() && nextEnd < next) {
            count("met " + Liveness.L11 + " it ends");
        }
        nextEnd = next;
        if (lateEnd.of("query", next < process.now() - TOLERANCE) > TOLERANCE) {
            violated(Liveness.L11, "a query has no result after its timeout");
        }
        if (serf.openQueries() > open.size() + VOTES) {
            violated(
                    Liveness.L11,
                    "it waits for " + serf.openQueries() + " queries, of which only " + open.size() + " are open");
        }
    }
}
