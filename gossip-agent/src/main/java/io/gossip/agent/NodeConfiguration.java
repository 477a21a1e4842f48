package io.gossip.agent;

import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.internal.calls.GossipCallsAutoConfiguration;
import io.gossip.spring.boot.registry.GossipServiceRegistryAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.cloud.commons.util.UtilAutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * An agent without a server: the starter's node and registration, with the certificates and the choice of an address
 * that they use. The order matters, because the registration looks for the beans before it. This is no component, so
 * that {@link AgentConfiguration} does not find it.
 */
@Import({
    SslAutoConfiguration.class,
    UtilAutoConfiguration.class,
    AutoServiceRegistrationAutoConfiguration.class,
    GossipAutoConfiguration.class,
    GossipServiceRegistryAutoConfiguration.class,
    GossipCallsAutoConfiguration.class,
    PeriodicTasks.class
})
final class NodeConfiguration {}
