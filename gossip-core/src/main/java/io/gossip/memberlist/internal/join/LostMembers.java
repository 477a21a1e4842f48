package io.gossip.memberlist.internal.join;

import io.gossip.memberlist.SeedAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Members that failed without leaving, so that this node can try to reach them again. They are remembered for longer than in the
 * {@code MemberTable}, but neither forever nor in unlimited number.
 *
 * <p>Most of them have crashed, and must not distract from the few that are behind a split. The smaller side of every split loses at least
 * half of its members within a short time. Members that were lost in this way are <em>split off</em>: they are looked for more often, and
 * forgotten last. The first one that is found again brings back the others.
 *
 * <p>A node remembers up to {@link #MAX_MEMBERS} members, by default for 72 hours. With a snapshot file, it remembers
 * them across restarts.
 */
final class LostMembers {

    static final int MAX_MEMBERS = 128;

    /** A large cluster needs this long to declare half of its members dead. */
    private static final long TOGETHER_NANOS = Duration.ofMinutes(2).toNanos();

    private static final class Lost {

        final SeedAddress address;
        final long sinceNanos;
        final Instant since;

        /** The number of members with this one; 0 if it was lost in an earlier run. */
        final int members;

        boolean splitOff;

        Lost(SeedAddress address, long sinceNanos, Instant since, int members) {
            this.members = members;
            this.address = address;
            this.sinceNanos = sinceNanos;
            this.since = since;
        }
    }

    private final Duration memory;
    private final LongSupplier nanoTime;

    /** The latest last. */
    private final Map<String, Lost> byName = new LinkedHashMap<>();

    LostMembers(Duration memory, LongSupplier nanoTime) {
        this.memory = memory;
        this.nanoTime = nanoTime;
    }

    /**
     * Adds a member that has just failed.
     *
     * @param member has a name
     * @param remaining the number of members without it
     * @return whether this node has lost half of the members by now, or half as many as it can remember
     */
    boolean failed(SeedAddress member, Instant now, int remaining) {
        long nowNanos = nanoTime.getAsLong();
        add(new Lost(member, nowNanos, now, remaining + 1));
        boolean isSplit = false;
        for (Lost lost : byName.values()) {
            isSplit |= nowNanos - lost.sinceNanos <= TOGETHER_NANOS
                    && lost.members - remaining >= Math.min(remaining, MAX_MEMBERS / 2);
            lost.splitOff |= isSplit;
        }
        return isSplit;
    }

    /** Adds a member that was lost before this run of the node. Only the calendar can tell for how long. */
    void remembered(SeedAddress member, Instant since, Instant now) {
        Duration age = since.isAfter(now) ? Duration.ZERO : Duration.between(since, now);
        if (age.compareTo(memory) < 0) {
            add(new Lost(member, nanoTime.getAsLong() - age.toNanos(), now.minus(age), 0));
        }
    }

    private void add(Lost lost) {
        String name = String.valueOf(lost.address.name());
        byName.remove(name);
        byName.put(name, lost);
        if (byName.size() > MAX_MEMBERS) {
            // Half of the places are left to the others, one of which may be the first of the next split.
            boolean splitOff =
                    byName.values().stream().filter(one -> one.splitOff).count() > MAX_MEMBERS / 2;
            byName.values().stream()
                    .filter(one -> one.splitOff == splitOff)
                    .findFirst()
                    .ifPresent(oldest -> byName.values().remove(oldest));
        }
    }

    void remove(String name) {
        byName.remove(name);
    }

    void moveTo(LostMembers other) {
        byName.values().forEach(other::add);
        byName.clear();
    }

    List<SeedAddress> all() {
        return current().stream().map(lost -> lost.address).toList();
    }

    /** When each was lost, by name. */
    Map<String, Instant> times() {
        Map<String, Instant> times = new HashMap<>();
        byName.forEach((name, lost) -> times.put(name, lost.since));
        return times;
    }

    /** Whether any of them is split off. */
    boolean areSplitOff() {
        return current().stream().anyMatch(lost -> lost.splitOff);
    }

    int size() {
        return current().size();
    }

    /** Up to {@code count} of them, chosen at random. */
    List<SeedAddress> some(int count, RandomGenerator random) {
        List<Lost> left = current();
        List<SeedAddress> some = new ArrayList<>();
        while (some.size() < count && !left.isEmpty()) {
            some.add(left.remove(random.nextInt(left.size())).address);
        }
        return some;
    }

    /**
     * One of those that are split off, or none. The latest is as likely as the two before it, and as the four before those: earlier ones
     * have more likely failed with their zone.
     */
    List<SeedAddress> oneSplitOff(RandomGenerator random) {
        List<Lost> splitOff = current();
        splitOff.removeIf(lost -> !lost.splitOff);
        if (splitOff.isEmpty()) {
            return List.of();
        }
        int rank = (int) StrictMath.pow(splitOff.size() + 1, random.nextDouble());
        return List.of(splitOff.get(Math.max(0, splitOff.size() - rank)).address);
    }

    private List<Lost> current() {
        long now = nanoTime.getAsLong();
        byName.values().removeIf(lost -> now - lost.sinceNanos >= memory.toNanos());
        return new ArrayList<>(byName.values());
    }
}
