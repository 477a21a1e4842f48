package io.gossip.spring.boot.internal.export;

import io.gossip.GossipNode;
import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.runtime.Printable;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.spring.boot.internal.source.ListedSource;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The services of the other processes on a remote caller's machine, for as long as each process exists. The failure
 * detector cannot tell a breakpoint from a kill, but the operating system can: it keeps the ports and connections of a
 * paused process open, and closes those of one that has ended.
 *
 * <p>So a member that does not answer gets an idle connection to its gossip port. If that is refused, the member is made
 * to leave. The connection is held and not repeated, because a paused process accepts none, and Windows and macOS may
 * refuse further ones when its backlog is full. A process id would not do: containers have their own, and older nodes
 * announce none. If a program that is no member takes the port between two polls, it passes for the member until it ends.
 *
 * <p>These lists also have the processes that answer, so no call slips through to the remote cluster at the moment when
 * the catalog drops one. The node forgets a failed member after a day, which ends the wait for a paused process.
 */
public final class LocalServices extends ListedSource {

    /** An attempt that fails later has timed out at a full backlog, which Java reports with the same exception. */
    private static final Duration MAX_REFUSAL_TIME = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(LocalServices.class);

    private static final class LocalProcess {

        /** What it offered when it was last alive. */
        private List<ServiceInstance> instances = List.of();

        private @Nullable SocketChannel connection;
        private long connectingSince;

        boolean hasEnded(Member member) {
            try {
                if (connection == null) {
                    connectingSince = System.nanoTime();
                    connection = SocketChannel.open();
                    connection.configureBlocking(false);
                    connection.connect(member.address().socketAddress());
                }
                if (connection.finishConnect() && connection.read(ByteBuffer.allocate(1)) < 0) {
                    disconnect(); // it may just have run for a moment, so the next attempt decides
                }
                return false;
            } catch (IOException e) {
                disconnect();
                return e instanceof ConnectException
                        && System.nanoTime() - connectingSince < MAX_REFUSAL_TIME.toNanos();
            }
        }

        void disconnect() {
            try {
                if (connection != null) {
                    connection.close();
                }
            } catch (IOException ignored) {
                // The connection is unusable all the same.
            }
            connection = null;
        }
    }

    private final GossipNode node;
    private final Map<String, LocalProcess> processes = new HashMap<>();

    /** Lists nothing until it is polled. */
    public LocalServices(GossipNode node) {
        this.node = node;
    }

    /** The listener runs when it is worth polling at once. */
    void onMembersChanged(Runnable listener) {
        node.serf().onMembersChanged(listener);
    }

    /** Updates the lists without blocking. Must be called often, by one thread at a time. */
    void poll() {
        Catalog catalog = node.catalog().current(); // first, or a member that fails meanwhile would lose its instances
        List<Member> members = node.serf().members();
        Map<String, List<ServiceInstance>> services = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        List<String> present = new ArrayList<>();
        for (Member member : members) {
            if ((member.status() == MemberStatus.ALIVE || member.status() == MemberStatus.FAILED)
                    && member.address().socketAddress().getAddress().isLoopbackAddress()
                    && !member.name().equals(node.serf().self().name())) {
                present.add(member.name());
                instancesOf(member, catalog, members)
                        .forEach(one -> services.computeIfAbsent(one.service(), name -> new ArrayList<>())
                                .add(one));
            }
        }
        retain(present);
        set(services);
    }

    private List<ServiceInstance> instancesOf(Member member, Catalog catalog, List<Member> members) {
        LocalProcess process = processes.computeIfAbsent(member.name(), name -> new LocalProcess());
        boolean failed = member.status() == MemberStatus.FAILED;
        if (!failed) {
            process.instances = catalog.services().stream()
                    .flatMap(service -> catalog.instances(service).stream())
                    .filter(instance -> instance.member().equals(member.name()))
                    .toList();
            node.serf().processWatch().keep(member.name()); // notices a kill at once
        }
        boolean silent =
                failed || member.suspected() || node.serf().processWatch().isGone(member.name());
        if (!silent || process.instances.isEmpty()) {
            process.disconnect();
        } else if ((failed && hasLostItsPort(member, members)) || process.hasEnded(member)) {
            log.info(
                    "The member {} no longer holds its gossip port, so its calls go elsewhere",
                    Printable.of(member.name()));
            process.instances = List.of();
            Future<?> unused = node.serf().forceLeave(member.name(), false);
        }
        return process.instances;
    }

    private static boolean hasLostItsPort(Member failed, List<Member> members) {
        return members.stream()
                .anyMatch(any ->
                        any.status() == MemberStatus.ALIVE && any.address().equals(failed.address()));
    }

    /** Closes all connections. A later poll starts afresh. */
    void close() {
        retain(List.of());
        set(Map.of());
    }

    private void retain(List<String> members) {
        processes.forEach((name, process) -> {
            if (!members.contains(name)) {
                process.disconnect();
            }
        });
        processes.keySet().retainAll(members);
    }
}
