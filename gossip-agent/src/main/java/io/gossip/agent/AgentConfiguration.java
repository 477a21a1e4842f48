package io.gossip.agent;

import io.gossip.GossipNode;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.spring.boot.registry.ServiceStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/** The running agent: the starter's node, and the work that the properties ask for. */
@SpringBootApplication(proxyBeanMethods = false)
final class AgentConfiguration {

    private static final Logger log = LoggerFactory.getLogger(AgentConfiguration.class);

    /** Looking costs next to nothing, and a burst of changes then causes few writes. */
    private static final Duration FILE_INTERVAL = Duration.ofMillis(100);

    /** Two threads, so that a check that hangs does not delay the file. */
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            2, new DaemonThreadFactory("gossip-agent"), new ThreadPoolExecutor.DiscardPolicy());

    @EventListener
    void start(ApplicationReadyEvent event) {
        ApplicationContext context = event.getApplicationContext();
        AgentProperties properties = AgentProperties.of(context.getEnvironment());
        Check check = properties.check();
        if (check != null) {
            ServiceStatus status = context.getBean(ServiceStatus.class);
            repeat(
                    new Sidecar(check.toString(), () -> check.run(properties.checkTimeout()), status),
                    properties.checkInterval());
        }
        Path file = properties.file();
        if (file != null) {
            GossipNode node = context.getBean(GossipNode.class);
            log.info("Writing the members and services to {}", file);
            repeat(new ClusterFile(file, node.serf()::members, node.catalog()::current), FILE_INTERVAL);
        }
    }

    private void repeat(Runnable task, Duration pause) {
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                log.error("A task of the agent has failed, and will run again", e);
            }
        };
        Future<?> unused = timer.scheduleWithFixedDelay(guarded, 0, pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Comes before the node leaves, so the file keeps the last view of a member. */
    @EventListener(ContextClosedEvent.class)
    void stop() {
        timer.shutdown();
    }
}
