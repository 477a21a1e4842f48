package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.internal.GrpcPort;
import io.gossip.spring.boot.registry.GossipRegistration;
import io.gossip.spring.boot.registry.GossipServiceRegistry;
import java.util.Map;
import org.springframework.context.ApplicationListener;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/**
 * Registers the port of the gRPC server. It becomes metadata of the application's instance, and also the port of the
 * instance if there is no web server.
 */
final class GrpcPortRegistration implements ApplicationListener<GrpcServerStartedEvent> {

    private final GossipRegistration registration;
    private final GossipServiceRegistry registry;
    private final Map<String, String> configured;

    GrpcPortRegistration(
            GossipRegistration registration, GossipServiceRegistry registry, Map<String, String> configured) {
        this.registration = registration;
        this.registry = registry;
        this.configured = configured;
    }

    @Override
    public void onApplicationEvent(GrpcServerStartedEvent event) {
        int port = event.getPort();
        if (port <= 0) {
            return; // an in-process server or a Unix socket, which other machines cannot reach
        }
        // A configured port takes precedence: it may be the one that a container publishes.
        if (!configured.containsKey(GrpcPort.KEY)) {
            registration.getMetadata().put(GrpcPort.KEY, Integer.toString(port));
        }
        registration.setPort(port);
        registry.refresh();
    }
}
