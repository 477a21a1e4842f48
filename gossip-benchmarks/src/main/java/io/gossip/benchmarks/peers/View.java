package io.gossip.benchmarks.peers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one node has been told, and when; safe for use by several threads. Members are known by their port. */
final class View {

    private final int port;
    private final Set<Integer> alive = new HashSet<>();
    private final Map<Integer, Long> upAt = new HashMap<>();
    private final Map<Integer, Long> goneAt = new HashMap<>();
    private final Map<Integer, Long> avoidedAt = new HashMap<>();
    private final List<Integer> failures = new ArrayList<>();
    private final Map<String, Long> seenAt = new HashMap<>();
    private String expected = "";
    private @Nullable Long lastSeen;

    View(int port) {
        this.port = port;
        alive.add(port);
    }

    synchronized void up(int member) {
        if (alive.add(member)) {
            upAt.put(member, System.nanoTime());
        }
    }

    /** A member has been declared dead, or else it has left. */
    synchronized void down(int member, boolean failed) {
        if (member != port && alive.remove(member)) {
            goneAt.put(member, System.nanoTime());
            if (failed) {
                failures.add(member);
            }
        }
    }

    /** Callers avoid these members now, and no others. */
    synchronized void avoids(Set<Integer> members) {
        long now = System.nanoTime();
        avoidedAt.keySet().retainAll(members);
        members.forEach(member -> avoidedAt.putIfAbsent(member, now));
    }

    /** An event has arrived, or the value of a member's tag. */
    synchronized void saw(String value) {
        long now = System.nanoTime();
        if (value.startsWith(expected) && seenAt.putIfAbsent(value, now) == null) {
            lastSeen = now;
        }
    }

    /** Forgets all news; from now on only what begins like this is taken note of, so late copies of other news are not. */
    synchronized void expect(String beginning) {
        expected = beginning;
        seenAt.clear();
        lastSeen = null;
    }

    synchronized int size() {
        return alive.size();
    }

    /** The members declared dead so far, once for each time. */
    synchronized List<Integer> failures() {
        return List.copyOf(failures);
    }

    synchronized @Nullable Long lastUp() {
        return upAt.values().stream().max(Long::compare).orElse(null);
    }

    synchronized @Nullable Long upAt(int member) {
        return upAt.get(member);
    }

    synchronized @Nullable Long goneAt(int member) {
        return goneAt.get(member);
    }

    /** Since when callers avoid a member, at the latest since it is gone. */
    synchronized @Nullable Long avoidedAt(int member) {
        Long at = avoidedAt.get(member);
        return at == null ? goneAt.get(member) : at;
    }

    synchronized @Nullable Long seenAt(String value) {
        return seenAt.get(value);
    }

    /** How much different news has come since {@link #expect}. */
    synchronized int seen() {
        return seenAt.size();
    }

    synchronized @Nullable Long lastSeen() {
        return lastSeen;
    }
}
