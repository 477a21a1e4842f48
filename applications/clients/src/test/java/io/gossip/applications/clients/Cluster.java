package io.gossip.applications.clients;

import io.gossip.KeyOwners;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A healthy instance, a member for a second instance that changes from test to test, and the callers of both. */
final class Cluster implements AutoCloseable {

    private final Server healthy = new Server("healthy");
    private final Member first = new Member("healthy");
    private final Member second = new Member("second", first.address());
    private final Map<List<Object>, Caller> callers = new HashMap<>();

    Cluster() {
        first.offer(healthy);
    }

    Server healthy() {
        return healthy;
    }

    String seed() {
        return first.address();
    }

    /** The application that has this API. It starts when it is first needed. */
    Caller caller(Api api, Retry retry) {
        return callers.computeIfAbsent(
                List.of(api.isReactive(), retry), key -> new Caller(api.isReactive(), retry, seed()));
    }

    /** The ports that any caller has sent an attempt to since this method was last called. */
    Set<Integer> takeChosenPorts() {
        return callers.values().stream()
                .flatMap(caller -> caller.takeChosenPorts().stream())
                .collect(Collectors.toSet());
    }

    /** Leaves the healthy instance alone in the cluster, and waits until the caller knows. */
    void withdrawSecond(Caller caller) {
        second.withdraw();
        caller.awaitInstances(healthy.port());
    }

    /** Offers a second instance, and waits until the caller knows. */
    void offerSecond(Server server, Caller caller) {
        second.offer(server);
        caller.awaitInstances(healthy.port(), server.port());
    }

    /** The owners as the second member sees them, which knows at once what it offers. */
    KeyOwners ownersAtSecond(Service service) {
        return second.owners(service);
    }

    @Override
    public void close() {
        callers.values().forEach(Caller::close);
        second.close();
        first.close();
        healthy.close();
    }
}
