package io.gossip.spring.boot.bus;

import io.gossip.runtime.LogLimiter;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.event.GossipUserEvent;
import io.gossip.spring.boot.internal.node.NodeSupervisor;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusConsumer;
import org.springframework.cloud.bus.endpoint.AbstractBusEndpoint;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;
import org.springframework.context.event.EventListener;

/**
 * Sends the events of Spring Cloud Bus as user events to all applications of the cluster.
 *
 * <p>These events can change the environment of every application, so they are neither sent nor accepted where a stranger could send them
 * too. Acknowledgements are not sent, because each receiver of an event would send one to all others.
 *
 * <p>If an operator's event cannot be sent, the request fails, although this instance has applied the change. Reporting
 * success would hide instances with an old configuration, and a warning at the start would disturb applications that do
 * not use the bus. A receiver reads only the types of events that are registered with the bus. Applications with
 * different values of {@code spring.cloud.bus.destination} share no events.
 *
 * <p>With a snapshot file, a restarted application gets the events that it has missed, except a request to shut down.
 * Values that {@code busenv} had set before it stopped are lost. Without the file, it ignores events that are dated
 * more than {@link #CLOCKS_DIFFER} before its start. Both rules compare the clocks of two machines.
 *
 * <p>On Spring Cloud 2025.1, the instance that an operator calls applies the values of {@code busenv} to itself, even
 * if they are addressed to another service.
 */
final class GossipBusBridge implements BusBridge, DisposableBean {

    private static final Logger log = LoggerFactory.getLogger(GossipBusBridge.class);

    private static final String UNPROTECTED = "Spring Cloud Bus needs a cluster that rejects unencrypted messages,"
            + " because its events change the environment of all applications. Set gossip.encryption.key or gossip.ssl.bundle on all nodes";

    private static final String UNREADABLE = "Ignored an event of Spring Cloud Bus that cannot be read."
            + " Its sender may have a Jackson naming strategy of its own, or another version of the event's class";

    private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(5);

    private static final String OLD = "Ignored an event of Spring Cloud Bus that is dated more than "
            + CLOCKS_DIFFER.toMinutes() + " minutes before the start of this application."
            + " It is a repetition of an old one, or the clock of its sender or of this machine is wrong";

    private final Serf serf;
    private final BusSender sender;
    private final String destination;
    private final BusJson json;
    private final BusConsumer consumer;
    private final BooleanSupplier isProtected;
    private final BooleanSupplier stopped;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private final long startMillis = System.currentTimeMillis();

    /**
     * Creates the bridge.
     *
     * @param destination name of the user events
     * @param consumer handles events that are addressed to this application
     * @param isProtected whether strangers cannot send events to the node
     * @param stopped whether the emergency file stops the node
     */
    GossipBusBridge(
            Serf serf,
            String destination,
            BusJson json,
            BusConsumer consumer,
            BooleanSupplier isProtected,
            BooleanSupplier stopped) {
        this.stopped = stopped;
        this.serf = serf;
        this.sender = new BusSender(serf, destination);
        this.destination = destination;
        this.json = json;
        this.consumer = consumer;
        this.isProtected = isProtected;
    }

    /**
     * Sends an event. An operator who calls an endpoint waits a few seconds for all members. The application's own code does not wait for
     * them: it may run on a thread that serves many requests.
     */
    @Override
    public void send(RemoteApplicationEvent event) {
        if (event instanceof AckRemoteApplicationEvent) {
            return;
        }
        if (!isProtected.getAsBoolean()) {
            throw new IllegalStateException(UNPROTECTED);
        }
        if (event.getSource() instanceof AbstractBusEndpoint) {
            if (stopped.getAsBoolean()) {
                throw new IllegalStateException(NodeSupervisor.STOPPED_MESSAGE);
            }
            sender.sendAndWait(json.write(event));
        } else {
            sender.send(json.write(event));
        }
    }

    @EventListener
    void receive(GossipUserEvent event) {
        if (!event.name().equals(destination)) {
            return;
        }
        if (!isProtected.getAsBoolean()) {
            limiter.log(
                    "unprotected", "", more -> log.warn("Ignored an event: {} ({} more like this)", UNPROTECTED, more));
            return;
        }
        byte[] payload = event.payload().toArray();
        if (BusJson.isAcknowledgement(payload)) {
            return;
        }
        RemoteApplicationEvent received = json.read(payload).orElse(null);
        if (received == null) {
            limiter.log("unreadable", "", more -> log.warn("{} ({} more like this)", UNREADABLE, more));
        } else if (received instanceof ShutdownRemoteApplicationEvent && BusJson.predates(payload, startMillis)) {
            // An application with a snapshot file receives the events that were sent while it was down.
            log.info("Ignored a request to shut down, because it was sent before this application started");
        } else if (serf.config().snapshotFile() == null
                && BusJson.predates(payload, startMillis - CLOCKS_DIFFER.toMillis())) {
            // A cluster that has restarted does not know that it has had this event. A snapshot file knows, and
            // promises the missed ones.
            limiter.log("old", "", more -> log.warn("{} ({} more like this)", OLD, more));
        } else {
            consumer.accept(received);
        }
    }

    /** Spring calls this before it closes the node, on which this bean depends. */
    @Override
    public void destroy() {
        sender.flush();
    }
}
