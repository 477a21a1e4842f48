package io.gossip.spring.boot.internal.node;

import io.gossip.internal.address.Addresses;
import io.gossip.memberlist.SeedAddress;
import io.gossip.transport.AddressLookup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens once the node is in one cluster with most of the other instances behind the name in {@code
 * gossip.ready-members}, or there are none, and then stays open.
 *
 * <p>It asks for more than half of them. One would not do, because an instance that is ready by accident would let in
 * all others with its mistake. All would not do, because DNS lists instances that have just gone, and one that is cut
 * off stays ready.
 *
 * <p>The JVM reports a name without addresses and a failure of DNS with the same exception. So the name counts as empty
 * only while a seed has an address, which shows that DNS works. If DNS fails while an instance waits, the JVM may cache
 * the seed longer than the name, and the instance gets through. Waiting for the caches would prevent that, but would hold
 * back all correct instances after a restart of the whole cluster.
 *
 * <p>The probes drive it, so it has no lifecycle, and decides when the application is otherwise ready.
 *
 * <p>Each instance behind the name must run a node that announces the listed address. An instance with a wrong seed
 * still becomes ready if the running members find it. An instance whose node is stopped by the emergency file does not
 * wait. DNS caches that the name has no address, usually for 30 s, so a wrong instance gets through if it starts that
 * soon after the first instances.
 */
final class ReadinessGate {

    private static final Logger log = LoggerFactory.getLogger(ReadinessGate.class);

    /** Half of what Kubernetes gives a probe. */
    private static final Duration PROBE_WAITS = Duration.ofMillis(500);

    private static final Duration FIRST_WARNING = Duration.ofSeconds(10);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    /** By then, DNS and its caches list an instance that is ready. */
    private static final Duration LISTED_AFTER = Duration.ofMinutes(2);

    private static final int MAX_NAMED = 5;

    /** What the gate needs to know of the node. */
    interface Node {

        boolean isConnected();

        InetAddress address();

        Set<InetAddress> liveMembers();
    }

    private final String name;
    private final List<String> seeds;
    private final Node node;
    private final AddressLookup lookup;
    private final Executor background;
    private final LongSupplier nanoTime;

    private volatile boolean open;
    private volatile String reason;
    private CompletableFuture<Void> look = CompletableFuture.completedFuture(null);
    private @Nullable Long warnAt;

    private volatile @Nullable Long listedAt;

    ReadinessGate(
            String name,
            List<String> seeds,
            Node node,
            AddressLookup lookup,
            Executor background,
            LongSupplier nanoTime) {
        this.name = name;
        this.seeds = seeds;
        this.node = node;
        this.lookup = lookup;
        this.background = background;
        this.nanoTime = nanoTime;
        this.reason = "DNS has not answered for '" + name + "' yet";
    }

    /** Why the instance is not ready; empty once it is. Waits a moment at most, and not at all once the gate is open. */
    Optional<String> obstacle() {
        if (!node.isConnected()) {
            open = true;
        }
        if (open) {
            checkTheNameIfDue();
            return Optional.empty();
        }
        try {
            currentLook().get(PROBE_WAITS.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            reason = "the look-up of '" + name + "' fails with " + e.getCause();
        } catch (TimeoutException slow) {
            // The next probe gets the result.
        }
        if (open) {
            return Optional.empty();
        }
        warnIfDue();
        return Optional.of(reason);
    }

    private synchronized CompletableFuture<Void> currentLook() {
        if (look.isDone()) {
            look = CompletableFuture.runAsync(this::look, background);
        }
        return look;
    }

    private void look() {
        Set<InetAddress> listed = addresses(name);
        if (!listed.isEmpty()) {
            compareWith(listed);
        } else if (seeds.stream().allMatch(seed -> addresses(seed).isEmpty())) {
            reason = "neither '" + name + "' nor a seed has an address. Check gossip.seeds, and that DNS answers";
        } else {
            listedAt = in(LISTED_AFTER);
            open("'" + name + "' has no address, so it is among the first");
        }
    }

    private void compareWith(Set<InetAddress> listed) {
        InetAddress own = node.address();
        Set<InetAddress> others = new HashSet<>(listed);
        // With IPv4 and IPv6, each instance is listed twice, but announces one address.
        if (listed.stream().anyMatch(own.getClass()::isInstance)) {
            others.removeIf(address -> !own.getClass().isInstance(address));
        }
        others.remove(own); // still listed after a restart of the container
        Set<InetAddress> missing = new HashSet<>(others);
        missing.removeAll(node.liveMembers());
        String count = "its cluster has " + (others.size() - missing.size()) + " of the " + others.size()
                + " other instances behind '" + name + "'";
        if (others.isEmpty() || 2 * missing.size() < others.size()) {
            open(count);
        } else {
            reason = count + ", and needs more than half. Compare its key, label and seeds with those of "
                    + missing.stream()
                            .map(InetAddress::getHostAddress)
                            .sorted()
                            .limit(MAX_NAMED)
                            .collect(Collectors.joining(", "))
                    + ", and check that it reaches their gossip port";
        }
    }

    private Set<InetAddress> addresses(String hostAndPort) {
        SeedAddress seed = SeedAddress.parse(hostAndPort, Addresses.DEFAULT_PORT);
        try {
            return lookup.find(seed.host(), seed.port()).stream()
                    .map(InetSocketAddress::getAddress)
                    .collect(Collectors.toSet());
        } catch (UnknownHostException none) {
            return Set.of();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private void open(String why) {
        log.info("This instance is ready: {}", why);
        open = true;
    }

    private synchronized void warnIfDue() {
        if (warnAt == null) {
            warnAt = in(FIRST_WARNING);
        } else if (isDue(warnAt)) {
            warnAt = in(BETWEEN_WARNINGS);
            log.warn("This instance is not ready because of gossip.ready-members: {}", reason);
        }
    }

    /** A misspelled name looks like that of a cluster that is just starting, until it fails to list this instance. */
    private synchronized void checkTheNameIfDue() {
        if (isDue(listedAt)) {
            listedAt = null;
            look = CompletableFuture.runAsync(this::checkTheName, background);
        }
    }

    private void checkTheName() {
        if (addresses(name).isEmpty()) {
            log.warn(
                    "gossip.ready-members is '{}', but that name has no address although this instance is ready, so it"
                            + " holds no instance back. Check its spelling, and that the service exists",
                    name);
        }
    }

    private long in(Duration delay) {
        return nanoTime.getAsLong() + delay.toNanos();
    }

    private boolean isDue(@Nullable Long time) {
        return time != null && nanoTime.getAsLong() - time >= 0;
    }
}
