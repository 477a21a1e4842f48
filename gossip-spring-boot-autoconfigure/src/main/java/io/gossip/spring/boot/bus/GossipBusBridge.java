package io.gossip.spring.boot.bus;

import io.gossip.runtime.LogLimiter;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.event.GossipUserEvent;
import io.gossip.wire.Bytes;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusConsumer;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.messaging.converter.MessageConverter;
import org.springframework.messaging.support.GenericMessage;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends the events of Spring Cloud Bus as user events to all applications of the cluster.
 *
 * <p>These events can change the environment of every application, so they are neither sent nor accepted unless the node rejects unencrypted
 * messages. The bus's own converter reads them: it knows the event types that the application has registered. Acknowledgements are not sent,
 * because each receiver of an event would send one to all others.
 */
final class GossipBusBridge implements BusBridge {

    private static final Logger log = LoggerFactory.getLogger(GossipBusBridge.class);

    private static final String UNPROTECTED = "Spring Cloud Bus needs a cluster that rejects unencrypted messages,"
            + " because its events change the environment of all applications. Set gossip.encryption.key or gossip.ssl.bundle on all nodes";

    private static final String ACKNOWLEDGEMENT = AckRemoteApplicationEvent.class.getSimpleName();

    private final Serf serf;
    private final String destination;
    private final JsonMapper writer;
    private final MessageConverter reader;
    private final BusConsumer consumer;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private final long startMillis = System.currentTimeMillis();

    /**
     * Creates the bridge.
     *
     * @param destination name of the user events
     * @param consumer handles events that are addressed to this application
     */
    GossipBusBridge(Serf serf, String destination, JsonMapper writer, MessageConverter reader, BusConsumer consumer) {
        this.serf = serf;
        this.destination = destination;
        this.writer = writer;
        this.reader = reader;
        this.consumer = consumer;
    }

    /**
     * Sends an event. Throws an exception if it cannot be sent, so that a call of the actuator fails instead of reporting a success. Waits
     * for a limited time, because the members that should receive it may not answer at the moment.
     */
    @Override
    public void send(RemoteApplicationEvent event) {
        if (event instanceof AckRemoteApplicationEvent) {
            return;
        }
        if (!serf.encrypted()) {
            throw new IllegalStateException(UNPROTECTED);
        }
        try {
            serf.sendEvent(destination, Bytes.of(writer.writeValueAsBytes(event)))
                    .get(5, TimeUnit.SECONDS);
        } catch (ExecutionException refused) {
            throw new IllegalStateException(
                    "The event was not sent to all members: "
                            + NestedExceptionUtils.getMostSpecificCause(refused).getMessage(),
                    refused.getCause());
        } catch (TimeoutException queued) {
            log.debug("The event waits until members can receive it: {}", event.getId());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @EventListener
    void receive(GossipUserEvent event) {
        if (!event.name().equals(destination)) {
            return;
        }
        if (!serf.encrypted()) {
            limiter.log(
                    "unprotected", "", more -> log.warn("Ignored an event: {} ({} more like this)", UNPROTECTED, more));
            return;
        }
        byte[] json = event.payload().toArray();
        if (!isAcknowledgement(json)
                && reader.fromMessage(new GenericMessage<>(json), RemoteApplicationEvent.class)
                        instanceof RemoteApplicationEvent received) {
            if (received instanceof ShutdownRemoteApplicationEvent && predatesStart(json)) {
                log.info("Ignored a request to shut down, because it was sent before this application started");
            } else {
                consumer.accept(received);
            }
        }
    }

    /** An application with a snapshot file receives the events that were sent while it was down. */
    private boolean predatesStart(byte[] json) {
        return JsonMapper.shared().readTree(json).path("timestamp").asLong(Long.MAX_VALUE) < startMillis;
    }

    /** Must be checked before an event is read: reading an acknowledgement loads whatever class its sender has named. */
    private static boolean isAcknowledgement(byte[] json) {
        try (JsonParser parser = JsonMapper.shared().createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_STRING && parser.getString().equalsIgnoreCase(ACKNOWLEDGEMENT)) {
                    return true;
                }
            }
            return false;
        }
    }
}
