package io.gossip.agent;

import io.gossip.GossipNode;
import io.gossip.spring.boot.GossipPorts;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.Poller;
import io.gossip.spring.boot.internal.ServiceCheck;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/** The work that the properties ask for: the check of a sidecar, and the file. */
final class PeriodicTasks {

    private static final Logger log = LoggerFactory.getLogger(PeriodicTasks.class);

    /** Looking costs next to nothing, and a burst of changes then causes few writes. */
    private static final Duration FILE_INTERVAL = Duration.ofMillis(100);

    /** Members try to reach a seed that has just left or failed every 2 to 4 seconds. */
    private static final Duration REJOIN_TIME = Duration.ofSeconds(10);

    /** Each has a thread of its own, so a check that hangs does not delay the file. */
    private final List<Poller> pollers = new CopyOnWriteArrayList<>();

    @EventListener
    void start(ApplicationReadyEvent event) {
        ApplicationContext context = event.getApplicationContext();
        AgentProperties properties = AgentProperties.of(context.getEnvironment());
        GossipNode node = context.getBean(GossipNode.class);
        GossipProperties gossip = context.getBean(GossipProperties.class);
        SidecarCheck check = properties.check();
        if (check != null) {
            new ProcessPorts(check, gossip.registration()).checkNode(node.localAddress());
            // The starter registers the service after this event.
            ServiceCheck result = context.getBean(ServiceCheck.class);
            SidecarMonitor sidecar =
                    new SidecarMonitor(check.toString(), () -> check.run(properties.checkTimeout()), result::passes);
            pollers.add(new Poller("gossip-check", properties.checkInterval(), sidecar));
        }
        Path file = properties.file();
        if (file != null) {
            log.info("Writing the members and services to {}", file);
            ClusterFile writer = new ClusterFile(file, node.serf()::members, node.catalog()::current);
            pollers.add(new Poller("gossip-file", FILE_INTERVAL, writer));
            CompletableFuture.delayedExecutor(REJOIN_TIME.toNanos(), TimeUnit.NANOSECONDS)
                    .execute(() -> {
                        if (!hasOtherSeeds(gossip, node)) {
                            writer.stopWaiting();
                        }
                    });
        }
    }

    /** Whether a seed is another node than this one. A name that is unknown now may be one. */
    static boolean hasOtherSeeds(GossipProperties gossip, GossipNode node) {
        return GossipPorts.of(gossip).withPort(Objects.requireNonNullElse(gossip.seeds(), List.of())).stream()
                .anyMatch(seed -> !isAt(seed, node.localAddress())
                        && !isAt(seed, node.advertisedAddress().socketAddress()));
    }

    private static boolean isAt(String seed, InetSocketAddress address) {
        String port = ":" + address.getPort();
        return seed.endsWith(port)
                && Locality.HERE
                        == Locality.of(
                                seed.substring(0, seed.length() - port.length()),
                                address.getAddress().getHostAddress());
    }

    /** Comes before the node leaves, so the file keeps the last view of a member. */
    @EventListener(ContextClosedEvent.class)
    void stop() {
        pollers.forEach(Poller::cancel);
    }
}
