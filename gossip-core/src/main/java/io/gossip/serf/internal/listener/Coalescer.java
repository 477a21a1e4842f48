package io.gossip.serf.internal.listener;

import io.gossip.serf.Coalescing;
import io.gossip.serf.Member;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.MemberEventSums;
import io.gossip.serf.UserEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Collects the events of one listener and passes them on together: once there was none for a while, but not too late (serf protocol
 * reference, section 11). It starts again with an empty batch, so unlike in Go no event is repeated.
 *
 * @param <E> the events
 */
final class Coalescer<E> implements Consumer<E> {

    private final Coalescing periods;
    private final ObjLongConsumer<Runnable> timer;
    private final Consumer<List<E>> listener;
    private List<E> waiting = new ArrayList<>();
    private volatile boolean closed;

    /**
     * Creates a coalescer without events. Its methods and the tasks of its timer must run one at a time.
     *
     * @param timer runs a task after a number of nanoseconds
     * @param listener receives the events of a period in their original order, at least one
     */
    Coalescer(Coalescing periods, ObjLongConsumer<Runnable> timer, Consumer<List<E>> listener) {
        this.periods = periods;
        this.timer = timer;
        this.listener = listener;
    }

    @Override
    public void accept(E event) {
        List<E> batch = waiting;
        batch.add(event);
        int size = batch.size();
        // For each event, because a node that is closed and started again has lost the timer of the first one.
        timer.accept(() -> passOn(batch), periods.coalescePeriod().toNanos());
        timer.accept(
                () -> {
                    if (batch.size() == size) {
                        passOn(batch);
                    }
                },
                periods.quiescentPeriod().toNanos());
    }

    /** Drops the events that wait. May be called from any thread. */
    void close() {
        closed = true;
    }

    private void passOn(List<E> batch) {
        if (batch == waiting && !closed) {
            waiting = new ArrayList<>();
            listener.accept(batch);
        }
    }

    /** Combines the changes of each member by the rules of {@link MemberEventSums}. */
    static final class MemberChanges {

        private final MemberEventSums sums = new MemberEventSums();

        /** By name, what the listener knows of each member. */
        private final Map<String, MemberEvent.Type> known = new HashMap<>();

        /** Starts with the members that the listener can see when it subscribes. */
        MemberChanges(List<Member> members) {
            for (Member member : members) {
                known.put(
                        member.name(),
                        switch (member.status()) {
                            case ALIVE, LEAVING -> MemberEvent.Type.JOIN;
                            case LEFT -> MemberEvent.Type.LEAVE;
                            case FAILED -> MemberEvent.Type.FAILED;
                        });
            }
        }

        /** Returns at most one event for each member, possibly none at all. */
        List<MemberEvent> combine(List<MemberEvent> events) {
            Map<String, MemberEvent> combined = new LinkedHashMap<>();
            for (MemberEvent event : events) {
                String name = event.member().name();
                MemberEvent sum = sums.add(known.get(name), combined.remove(name), event);
                if (sum != null) {
                    combined.put(name, sum);
                }
            }
            combined.forEach((name, event) -> {
                MemberEvent.Type state = sums.after(event);
                if (state == null) {
                    known.remove(name);
                } else {
                    known.put(name, state);
                }
            });
            return List.copyOf(combined.values());
        }
    }

    /** Keeps the latest event of each name, or several that were sent at the same time. */
    static List<UserEvent> latest(List<UserEvent> events) {
        Map<String, List<UserEvent>> latest = new LinkedHashMap<>();
        for (UserEvent event : events) {
            List<UserEvent> before = latest.computeIfAbsent(event.name(), name -> new ArrayList<>());
            int order = before.isEmpty()
                    ? 0
                    : Long.compareUnsigned(event.time(), before.get(0).time());
            if (order > 0) {
                before.clear();
            }
            if (order >= 0) {
                before.add(event);
            }
        }
        return latest.values().stream().flatMap(List::stream).toList();
    }
}
