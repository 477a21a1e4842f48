package io.gossip.spring.boot.internal.node;

import io.gossip.GossipNode;
import io.gossip.internal.address.SeedLookup;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.serf.MemberStatus;
import io.gossip.transport.AddressLookup;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/**
 * Spring Boot's indicator {@code readinessState}, held back by a {@link ReadinessGate}.
 *
 * <p>That indicator is in the readiness group without any setting, and in no group for liveness. The application's
 * {@code ReadinessState} stays its own, so its start and its registration do not wait.
 *
 * <p>An application that lists the members of the readiness group itself must keep {@code readinessState} among them.
 * The detail {@code gossip} of this indicator says why the instance waits.
 */
public final class GatedReadiness extends ReadinessStateHealthIndicator {

    /** The bean that the gate replaces. */
    public static final String BEAN = "readinessStateHealthIndicator";

    private final HealthIndicator application;
    private final ReadinessGate gate;

    private GatedReadiness(ApplicationAvailability availability, HealthIndicator application, ReadinessGate gate) {
        super(availability);
        this.application = application;
        this.gate = gate;
    }

    /**
     * Puts the gate in front of an indicator.
     *
     * @param application the indicator
     * @param name the name that lists the ready members
     * @param seeds the seeds of the node
     * @param beans the source of the node
     * @return the replacement of the indicator
     */
    public static HealthIndicator of(HealthIndicator application, String name, List<String> seeds, BeanFactory beans) {
        return new GatedReadiness(
                beans.getBean(ApplicationAvailability.class),
                application,
                new ReadinessGate(
                        name,
                        seeds,
                        new RealNode(beans.getBean(GossipNode.class), beans.getBean(NodeSupervisor.class)),
                        beans.getBeanProvider(AddressLookup.class).getIfAvailable(SeedLookup::new),
                        task -> new DaemonThreadFactory("gossip-readiness")
                                .newThread(task)
                                .start(),
                        System::nanoTime));
    }

    /** Warns if the readiness probe does not ask the gate. */
    public static void warnIfUnused(BeanFactory beans) {
        HealthEndpointGroups groups =
                beans.getBeanProvider(HealthEndpointGroups.class).getIfUnique();
        HealthEndpointGroup probe = groups == null ? null : groups.get("readiness");
        if (!beans.containsBean(BEAN) || (probe != null && !probe.isMember("readinessState"))) {
            LoggerFactory.getLogger(GatedReadiness.class)
                    .warn("gossip.ready-members has no effect, because the readiness probe lacks the health indicator"
                            + " readinessState. Enable that, and keep it in"
                            + " management.endpoint.health.group.readiness.include");
        }
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        Health health = application.health();
        if (health != null) {
            builder.status(health.getStatus()).withDetails(health.getDetails());
        }
        if (health == null || health.getStatus().equals(Status.UP)) {
            gate.obstacle().ifPresent(why -> builder.outOfService().withDetail("gossip", why));
        }
    }

    private record RealNode(GossipNode node, NodeSupervisor supervisor) implements ReadinessGate.Node {

        @Override
        public boolean isConnected() {
            ConnectionState state = supervisor.state();
            return state == ConnectionState.RUNNING || state == ConnectionState.RESTARTING;
        }

        @Override
        public InetAddress address() {
            return node.advertisedAddress().socketAddress().getAddress();
        }

        @Override
        public Set<InetAddress> liveMembers() {
            return node.serf().members().stream()
                    .filter(member -> member.status() == MemberStatus.ALIVE)
                    .map(member -> member.address().socketAddress().getAddress())
                    .collect(Collectors.toSet());
        }
    }
}
