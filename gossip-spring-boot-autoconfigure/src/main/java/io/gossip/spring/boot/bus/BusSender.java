package io.gossip.spring.boot.bus;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import io.gossip.serf.Serf;
import io.gossip.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/** Sends the events of the bus as user events, and reports those that do not reach all members. */
final class BusSender {

    private static final Logger log = LoggerFactory.getLogger(BusSender.class);

    /** Every wait is limited, because a member that should confirm an event may be dead. */
    private static final int WAIT_SECONDS = 5;

    private static final int MAX_NAMES = 10;

    /** At least what headers and encryption add to the label, the name and the payload of a user event. */
    private static final int HEADER_BYTES = 100;

    /** Serf's limit for a user event, however large the packets are. */
    private static final int MAX_EVENT_BYTES = 9216;

    private final Serf serf;
    private final String name;
    private final AtomicReference<CompletableFuture<Void>> allSent =
            new AtomicReference<>(CompletableFuture.completedFuture(null));
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    /**
     * Creates the sender.
     *
     * @param name of the user events
     */
    BusSender(Serf serf, String name) {
        this.serf = serf;
        this.name = name;
    }

    /**
     * Sends an event and waits until all members have it. Throws an exception if one does not get it. A member that is
     * silent causes only a warning, because the node keeps sending it the event.
     */
    void sendAndWait(byte[] event) {
        await(serf.sendEvent(name, Bytes.of(event)));
    }

    /** Sends an event without waiting, unless it nearly fills a packet. Throws an exception if it is too large, and logs any other failure. */
    void send(byte[] event) {
        if (mayBeTooLarge(event)) {
            sendAndWait(event); // only the node knows the exact limit
            return;
        }
        CompletableFuture<Void> sent = serf.sendEvent(name, Bytes.of(event)).exceptionally(failure -> {
            warn(failure);
            return null;
        });
        CompletableFuture<Void> unused = allSent.updateAndGet(earlier -> CompletableFuture.allOf(earlier, sent));
    }

    /** Waits until all members have the events that were sent without waiting. */
    void flush() {
        await(Objects.requireNonNull(allSent.get()));
    }

    private boolean mayBeTooLarge(byte[] event) {
        MemberlistConfig config = serf.config().memberlist();
        int names = (config.framing().label() + name).getBytes(StandardCharsets.UTF_8).length;
        return HEADER_BYTES + names + event.length > Math.min(config.gossip().packetSize(), MAX_EVENT_BYTES);
    }

    private void await(CompletableFuture<Void> sent) {
        try {
            sent.get(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException refused) {
            throw new IllegalStateException(describe(refused), refused.getCause());
        } catch (TimeoutException queued) {
            CompletableFuture<Void> unused =
                    serf.awaitedMembers().exceptionally(closed -> List.of()).thenAccept(this::warnOfSilence);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** @param members empty if the event waits for something else, such as a join or gossip to Go's agents */
    private synchronized void warnOfSilence(List<String> members) {
        String names =
                members.stream().sorted().limit(MAX_NAMES).map(Printable::of).collect(Collectors.joining(", "));
        String others = members.size() > MAX_NAMES ? " and " + (members.size() - MAX_NAMES) + " more" : "";
        limiter.log(
                "unconfirmed",
                names,
                more -> log.warn(
                        "An event of Spring Cloud Bus has not been confirmed by {} within {} s. It may still arrive later ({} more like this)",
                        members.isEmpty() ? "all members" : names + others,
                        WAIT_SECONDS,
                        more));
    }

    private synchronized void warn(Throwable failure) {
        limiter.log("unsent", "", more -> log.warn("{} ({} more like this)", describe(failure), more));
    }

    private static String describe(Throwable failure) {
        return "The event was not sent to all members: "
                + NestedExceptionUtils.getMostSpecificCause(failure).getMessage();
    }
}
