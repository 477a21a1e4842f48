package io.gossip.spring.boot.grpc;

import io.gossip.runtime.Printable;
import io.grpc.EquivalentAddressGroup;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that a channel can use none of the addresses to which the starter has restricted it. A connection test cannot
 * tell, because gRPC also needs a valid certificate, a handshake and perhaps a health check. The calls can: they fail
 * or wait without getting a connection.
 *
 * <p>The addresses count as unusable until a call reaches one of them. The channel keeps them beside the others, so
 * gRPC tries them again by itself, and no call is spent on a trial.
 *
 * <p>Calls are recorded on any thread; everything else runs in the channel's synchronization context.
 */
final class ChannelStall {

    private static final Logger log = LoggerFactory.getLogger("io.gossip.spring.boot.loadbalancer");

    /** How long a call may wait for a connection. */
    private static final long PATIENCE_NANOS = Duration.ofSeconds(1).toNanos();

    /** @param addresses empty if the channel has all addresses of its service */
    record Restriction(Set<SocketAddress> addresses, long sinceNanos) {}

    private final LongSupplier nanoTime;

    /** Null unless calls wait for a connection. One value for all, because gRPC does not report the end of every wait. */
    private volatile @Nullable Long waitingSince;

    private volatile Restriction restriction = new Restriction(Set.of(), 0);
    private volatile Set<SocketAddress> unusable = Set.of();
    private Set<SocketAddress> logged = Set.of();

    ChannelStall(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Notes which addresses the channel has got; none if it has got all. */
    void restrictedTo(List<EquivalentAddressGroup> groups) {
        Set<SocketAddress> addresses = addressesOf(groups);
        if (!addresses.equals(restriction.addresses)) {
            restriction = new Restriction(addresses, nanoTime.getAsLong());
        }
    }

    Restriction restriction() {
        return restriction;
    }

    /** Whether the channel would stall if it had just these addresses. Logs that once. */
    boolean rulesOut(String service, List<EquivalentAddressGroup> groups) {
        Long since = waitingSince;
        if (since != null && isLongAgo(since) && isLongAgo(restriction.sinceNanos)) {
            failed(restriction);
        }
        Set<SocketAddress> known = unusable;
        boolean stalls = !known.isEmpty() && known.containsAll(addressesOf(groups));
        if (stalls && !known.equals(logged)) {
            logged = known;
            log.warn(
                    "Using all instances of {}, because a gRPC channel cannot call the preferred ones, such as {}."
                            + " Check their certificates and their gRPC health",
                    Printable.of(service),
                    Printable.of(known.iterator().next().toString()));
        }
        return stalls;
    }

    /** Forgets the unusable addresses unless one of them is among these. */
    void retain(Collection<EquivalentAddressGroup> groups) {
        if (!unusable.isEmpty() && Collections.disjoint(addressesOf(groups), unusable)) {
            unusable = Set.of();
        }
    }

    void startWaiting() {
        if (waitingSince == null) {
            waitingSince = nanoTime.getAsLong();
        }
    }

    void stopWaiting() {
        if (waitingSince != null) {
            waitingSince = null;
        }
    }

    /**
     * Records that a call has failed without a connection, and returns whether the choice may now be another one.
     *
     * @param atStart the restriction when the call began
     */
    boolean failed(Restriction atStart) {
        boolean counts = !atStart.addresses.isEmpty() && atStart.equals(restriction);
        if (counts) {
            unusable = atStart.addresses;
        }
        return counts;
    }

    /** Records that a call has got a connection, and returns whether the choice may now be another one. */
    boolean reached(SocketAddress address) {
        boolean recovered = unusable.contains(address);
        if (recovered) {
            unusable = Set.of();
        }
        return recovered;
    }

    private boolean isLongAgo(long nanos) {
        return nanoTime.getAsLong() - nanos >= PATIENCE_NANOS;
    }

    private static Set<SocketAddress> addressesOf(Collection<EquivalentAddressGroup> groups) {
        return groups.stream().flatMap(group -> group.getAddresses().stream()).collect(Collectors.toSet());
    }
}
