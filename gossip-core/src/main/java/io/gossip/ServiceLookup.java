package io.gossip;

import io.gossip.discovery.Catalog;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.StateQuery;
import io.gossip.runtime.netty.NettyEventLoop;
import io.gossip.serf.Cause;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Tags;
import io.gossip.transport.JdkResolver;
import io.gossip.transport.Transport;
import io.gossip.wire.NodeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/** Reads a cluster's services or members from its seeds, for a program that is not a member. */
final class ServiceLookup {

    private static final String THREAD = "gossip-lookup";

    private ServiceLookup() {}

    /**
     * Asks the seeds. Blocks until one of them knows the service, or all have answered or failed.
     *
     * @param config the seeds and the cluster's message framing
     * @param plan provides the transport and finds the addresses of the seeds
     * @param service a service name, case-insensitive; empty for any
     * @return the services found so far
     * @throws UncheckedIOException if no seed answers, with the reason for each
     */
    static Catalog services(MemberlistConfig config, NodePlan plan, String service) {
        Predicate<String> wanted = name -> service.isEmpty() || service.equalsIgnoreCase(name);
        return catalog(
                ask(config, plan, nodes -> catalog(nodes).services().stream().anyMatch(wanted)));
    }

    /** Like {@link #services}. A seed that is alone may just have started, so the others are then waited for. */
    static List<Member> members(MemberlistConfig config, NodePlan plan) {
        return ask(config, plan, nodes -> nodes.size() > 1).stream()
                .map(ServiceLookup::member)
                .sorted(Comparator.comparing(Member::name))
                .toList();
    }

    private static List<Node> ask(MemberlistConfig config, NodePlan plan, Predicate<Collection<Node>> enough) {
        NodeLoops loops = NodeLoops.of(null, THREAD);
        try {
            NettyEventLoop loop = loops.loop();
            // The transport is never started, so it accepts nothing. Only QUIC receives its answers at this address.
            InetSocketAddress local =
                    plan.quic() ? new InetSocketAddress(0) : new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            Transport transport = plan.transportFactory().bind(loop, local);
            try {
                JdkResolver resolver = new JdkResolver(
                        loop, JdkResolver.newExecutor(THREAD), config.streams().timeout(), plan.lookup());
                return StateQuery.ask(config, loop, transport, resolver, new SecureRandom(), enough)
                        .join();
            } finally {
                NodePlan.close(transport, loop).join();
            }
        } catch (CompletionException e) {
            throw e.getCause() instanceof IOException silence
                    ? new UncheckedIOException(silence.getMessage(), silence)
                    : e;
        } finally {
            loops.close();
        }
    }

    private static Catalog catalog(Collection<Node> nodes) {
        return Catalog.of(nodes.stream().map(ServiceLookup::member).toList());
    }

    private static Member member(Node node) {
        return new Member(
                node.name(),
                node.address(),
                Tags.decode(node.meta()),
                MemberStatus.ALIVE,
                node.versions(),
                node.incarnation(),
                node.state() == NodeState.SUSPECT,
                Cause.UNKNOWN);
    }
}
