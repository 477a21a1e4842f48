package io.gossip.spring.boot.loadbalancer.internal;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The instances that have refused a connection from this application. Each is avoided for a while, and twice as long
 * after each further refusal, until it answers.
 *
 * <p>Every choice of an instance reads this, but only refusals change it. So it is a small immutable map that is replaced as a whole, and
 * reading needs no lock.
 */
final class RefusedInstances {

    /** About the time that the cluster needs to declare a member failed. */
    static final Duration MIN_AVOIDANCE = Duration.ofSeconds(5);

    static final Duration MAX_AVOIDANCE = Duration.ofMinutes(1);

    /** Maximum number of entries; the one with the oldest refusal is dropped first. */
    static final int MAX_INSTANCES = 100;

    private record Refused(long nanos, long untilNanos) {}

    private final LongSupplier nanoTime;

    /** In the order of the refusals. */
    private volatile Map<InstanceAddress, Refused> all = Map.of();

    private final AtomicLong changes = new AtomicLong();

    RefusedInstances(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    boolean isAvoided(ServiceInstance instance) {
        return !all.isEmpty() && isAvoided(all.get(InstanceAddress.of(instance)));
    }

    /** Grows with every change, and whenever the time of an entry is over. */
    long version() {
        long version = changes.get() * (MAX_INSTANCES + 1);
        for (Refused known : all.values()) {
            version += isAvoided(known) ? 0 : 1;
        }
        return version;
    }

    /** Ignores refusals while the instance is avoided already: they belong to calls that began earlier. */
    void add(ServiceInstance instance) {
        InstanceAddress address = InstanceAddress.of(instance);
        change(next -> {
            if (!isAvoided(next.get(address))) {
                Refused before = next.remove(address);
                long nanos =
                        before == null ? MIN_AVOIDANCE.toNanos() : Math.min(2 * before.nanos, MAX_AVOIDANCE.toNanos());
                next.put(address, new Refused(nanos, nanoTime.getAsLong() + nanos));
            }
            if (next.size() > MAX_INSTANCES) {
                next.remove(next.keySet().iterator().next());
            }
        });
    }

    /** Removes an instance because it has responded. */
    void remove(ServiceInstance instance) {
        if (!all.isEmpty() && all.containsKey(InstanceAddress.of(instance))) {
            change(next -> next.remove(InstanceAddress.of(instance)));
        }
    }

    private synchronized void change(Consumer<Map<InstanceAddress, Refused>> change) {
        Map<InstanceAddress, Refused> next = new LinkedHashMap<>(all);
        change.accept(next);
        all = next;
        changes.incrementAndGet();
    }

    private boolean isAvoided(@Nullable Refused known) {
        return known != null && nanoTime.getAsLong() - known.untilNanos < 0;
    }
}
