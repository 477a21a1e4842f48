package io.gossip.spring.boot.loadbalancer.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The instances that have refused a connection from this application. Each is avoided for a while, and twice as long
 * after each further refusal, until it answers.
 *
 * <p>Every choice of an instance reads this list, but only refusals change it. So it is a short immutable list that is
 * replaced as a whole: reading needs no lock and allocates nothing.
 */
final class RefusedInstances {

    /** About the time that the cluster needs to declare a member failed. */
    static final Duration SHORTEST = Duration.ofSeconds(5);

    static final Duration LONGEST = Duration.ofMinutes(1);

    /** Maximum number of entries; the one with the oldest refusal is dropped first. */
    static final int MOST = 100;

    private record Refused(InstanceAddress address, long nanos, long untilNanos) {

        boolean is(ServiceInstance instance) {
            return address.equals(InstanceAddress.of(instance));
        }
    }

    private final LongSupplier nanoTime;
    private volatile List<Refused> all = List.of();
    private volatile long changes;

    RefusedInstances(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    boolean isAvoided(ServiceInstance instance) {
        Refused known = find(instance);
        return known != null && isAvoided(known);
    }

    /** Grows with every change, and whenever the time of an entry is over. */
    long version() {
        long version = changes * (MOST + 1);
        List<Refused> now = all;
        for (int i = 0; i < now.size(); i++) {
            version += isAvoided(now.get(i)) ? 0 : 1;
        }
        return version;
    }

    /** Ignores refusals while the instance is avoided already: they belong to calls that began earlier. */
    synchronized void add(ServiceInstance instance) {
        Refused before = find(instance);
        if (before != null && isAvoided(before)) {
            return;
        }
        long nanos = before == null ? SHORTEST.toNanos() : Math.min(2 * before.nanos, LONGEST.toNanos());
        List<Refused> next = new ArrayList<>(all);
        if (before != null) {
            next.remove(before);
        } else if (next.size() == MOST) {
            next.remove(0);
        }
        next.add(new Refused(InstanceAddress.of(instance), nanos, nanoTime.getAsLong() + nanos));
        replace(List.copyOf(next));
    }

    /** Removes an instance because it has responded. */
    void remove(ServiceInstance instance) {
        if (find(instance) != null) {
            synchronized (this) {
                replace(all.stream().filter(refused -> !refused.is(instance)).toList());
            }
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only under the lock
    private void replace(List<Refused> next) {
        all = next;
        changes++;
    }

    private boolean isAvoided(Refused known) {
        return nanoTime.getAsLong() - known.untilNanos < 0;
    }

    private @Nullable Refused find(ServiceInstance instance) {
        List<Refused> now = all;
        for (int i = 0; i < now.size(); i++) {
            if (now.get(i).is(instance)) {
                return now.get(i);
            }
        }
        return null;
    }
}
