package io.gossip.applications.clients;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.KeyOwners;
import io.gossip.discovery.ServiceRegistration;
import io.gossip.discovery.ServiceTags;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A node of the cluster that offers a server as an instance of every service. */
final class Member implements AutoCloseable {

    private final GossipNode node;

    Member(String name, String... seeds) {
        node = Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .seeds(seeds)
                .joinLocalNodes(false)
                // Every cell waits for two changes to spread.
                .memberlist(
                        config -> config.gossipInterval(Duration.ofMillis(5)).gossipNodes(8))
                .start();
    }

    String address() {
        return "127.0.0.1:" + node.localAddress().getPort();
    }

    KeyOwners owners(Service service) {
        return node.keyOwners(service.id());
    }

    void offer(Server server) {
        offer(server, Map.of());
    }

    void offer(Server server, Map<String, String> metadata) {
        List<ServiceRegistration> services = Stream.of(Service.values())
                .map(service -> new ServiceRegistration(service.id(), server.port(), false, null, metadata))
                .toList();
        node.serf().setTags(ServiceTags.toTags(services, Map.of())).join();
    }

    /** Offers a server as an instance of one service that is none of the usual ones. */
    void offerAs(String service, Server server) {
        ServiceRegistration registration = new ServiceRegistration(service, server.port(), false, null, Map.of());
        node.serf().setTags(ServiceTags.toTags(List.of(registration), Map.of())).join();
    }

    void withdraw() {
        node.serf().setTags(Map.of()).join();
    }

    @Override
    public void close() {
        node.shutdown();
    }
}
