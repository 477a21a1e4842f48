package io.gossip.spring.boot.loadbalancer.internal;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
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

    private record Entry<T>(Object context, List<ServiceInstance> instances, T result) {}

    private final Function<List<ServiceInstance>, T> function;

    /** The newest first. */
    private volatile List<Entry<T>> entries = List.of();

    public ListCache(Function<List<ServiceInstance>, T> function) {
        this.function = function;
    }

    public T of(List<ServiceInstance> instances) {
        return in(this, instances);
    }

    /** The context must be another object whenever the function may return something else for the same list. */
    @SuppressWarnings("ReferenceEquality")
    public T in(Object context, List<ServiceInstance> instances) {
        List<Entry<T>> known = entries;
        for (int i = 0; i < known.size(); i++) {
            Entry<T> entry = known.get(i);
            if (entry.instances == instances && entry.context == context) {
                return entry.result;
            }
        }
        T result = function.apply(instances);
        Entry<T> added = new Entry<>(context, instances, result);
        entries = Stream.concat(Stream.of(added), known.stream()).limit(SIZE).toList();
        return result;
    }
}
