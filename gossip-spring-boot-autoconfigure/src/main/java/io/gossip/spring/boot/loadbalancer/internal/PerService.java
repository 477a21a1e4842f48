package io.gossip.spring.boot.loadbalancer.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One object for each service that this application calls, created when it is first needed.
 *
 * @param <T> the type of the objects
 */
public abstract class PerService<T> {

    private final Map<String, T> services = new ConcurrentSkipListMap<>();
    private final List<Consumer<T>> listeners = new ArrayList<>();

    PerService() {}

    final synchronized T findOrCreate(String service, Supplier<T> create) {
        T known = services.get(service);
        if (known != null) {
            return known;
        }
        T created = create.get();
        services.put(service, created);
        listeners.forEach(listener -> listener.accept(created));
        return created;
    }

    /** Calls a listener for the present objects now, and for later ones when they are created. */
    public final synchronized void forEach(Consumer<T> listener) {
        listeners.add(listener);
        services.values().forEach(listener);
    }

    /** In the order of the names. Takes no lock. */
    final Stream<T> stream() {
        return services.values().stream();
    }
}
