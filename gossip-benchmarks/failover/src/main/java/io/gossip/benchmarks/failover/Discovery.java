package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.failover.HostProcess.RemoteInstance;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How the applications of one service and its callers find each other. */
@FunctionalInterface
interface Discovery {

    /** For applications that have the starter on their class path, and must not use it. */
    List<String> WITHOUT_GOSSIP = List.of("gossip.enabled=false");

    /** The properties of one more application. */
    List<String> next();

    /** A cluster of its own, whose seed is the first application. */
    static Discovery gossip() {
        int seed = Lab.port();
        AtomicInteger members = new AtomicInteger();
        return () -> List.of(
                "gossip.bind-port=" + (members.getAndIncrement() == 0 ? seed : Lab.port()),
                "gossip.seeds=127.0.0.1:" + seed);
    }

    /** A fixed list, for callers. */
    static Discovery listed(String service, List<RemoteInstance> instances) {
        return () -> IntStream.range(0, instances.size())
                .mapToObj(i -> "spring.cloud.discovery.client.simple.instances." + service + "[" + i + "].uri=http://"
                        + instances.get(i).address())
                .toList();
    }

    default Discovery with(List<String> properties) {
        return () -> Stream.concat(next().stream(), properties.stream()).toList();
    }
}
