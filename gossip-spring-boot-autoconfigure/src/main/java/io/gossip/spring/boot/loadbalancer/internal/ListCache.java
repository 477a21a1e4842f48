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
            @Nullable Object context,
            T result,
            @Nullable Entry<T> older) {

        Entry<T> newest(int count) {
            return new Entry<>(
                    instances, version, context, result, older == null || count == 1 ? null : older.newest(count - 1));
        }
    }

    private final Function<List<ServiceInstance>, T> function;
    private volatile @Nullable Entry<T> newest;

    public ListCache(Function<List<ServiceInstance>, T> function) {
        this.function = function;
    }

    public T of(List<ServiceInstance> instances) {
        return of(instances, 0, null);
    }

    /** The version must change whenever the function may return something else for the same list. */
    public T of(List<ServiceInstance> instances, long version) {
        return of(instances, version, null);
    }

    /** The context must be another object whenever the function may return something else for the same list. */
    public T in(Object context, List<ServiceInstance> instances) {
        return of(instances, 0, context);
    }

    @SuppressWarnings("ReferenceEquality")
    private T of(List<ServiceInstance> instances, long version, @Nullable Object context) {
        Entry<T> known = newest;
        for (Entry<T> entry = known; entry != null; entry = entry.older) {
            if (entry.instances == instances && entry.version == version && entry.context == context) {
                return entry.result;
            }
        }
        T result = function.apply(instances);
        newest = new Entry<>(instances, version, context, result, known).newest(SIZE);
        return result;
    }
}
