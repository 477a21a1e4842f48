package io.gossip.spring.boot.loadbalancer.internal;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Remembers what a function made of the last few lists of instances, so that choosing among many instances costs no more
 * than among a few. A list stays the same object until an instance changes. Takes no lock.
 *
 * @param <T> the type of the results
 */
public final class ListCache<T> {

    /** Enough for the lists of the hints that are in use. */
    private static final int SIZE = 8;

    private record Entry<T>(
            List<ServiceInstance> instances,
            long version,
            T result,
            @Nullable Entry<T> older) {

        Entry<T> newest(int count) {
            return new Entry<>(
                    instances, version, result, older == null || count == 1 ? null : older.newest(count - 1));
        }
    }

    private final Function<List<ServiceInstance>, T> function;
    private volatile @Nullable Entry<T> newest;

    public ListCache(Function<List<ServiceInstance>, T> function) {
        this.function = function;
    }

    public T of(List<ServiceInstance> instances) {
        return of(instances, 0);
    }

    /** The version must change whenever the function may return something else for the same list. */
    @SuppressWarnings("ReferenceEquality")
    public T of(List<ServiceInstance> instances, long version) {
        Entry<T> known = newest;
        for (Entry<T> entry = known; entry != null; entry = entry.older) {
            if (entry.instances == instances && entry.version == version) {
                return entry.result;
            }
        }
        T result = function.apply(instances);
        newest = new Entry<>(instances, version, result, known).newest(SIZE);
        return result;
    }
}
