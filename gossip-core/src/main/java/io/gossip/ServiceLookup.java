package io.gossip;

import io.gossip.discovery.Catalog;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.StateQuery;
import io.gossip.runtime.netty.NettyEventLoop;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Tags;
import io.gossip.transport.JdkResolver;
import io.gossip.transport.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.concurrent.CompletionException;

/** Reads a cluster's services from its seeds, for a program that is not a member. */
final class ServiceLookup {

    private static final String THREAD = "gossip-lookup";

    private ServiceLookup() {}

    /**
     * Asks the seeds. Blocks until one of them knows the service, or all have answered or failed.
     *
     * @param config the seeds and the cluster's message framing
     * @param plan provides the transport and finds the addresses of the seeds
     * @param service a service name, case-insensitive
     * @return the services found so far
     * @throws UncheckedIOException if no seed answers, with the reason for each
     */
    static Catalog ask(MemberlistConfig config, NodePlan plan, String service) {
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
                return catalog(StateQuery.ask(
                                config,
                                loop,
                                transport,
                                resolver,
                                new SecureRandom(),
                                members -> catalog(members).services().stream().anyMatch(service::equalsIgnoreCase))
                        .join());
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

    private static Catalog catalog(Collection<Node> members) {
        return Catalog.of(members.stream()
                .map(node -> new Member(
                        node.name(),
                        node.address(),
                        Tags.decode(node.meta()),
                        MemberStatus.ALIVE,
                        node.versions(),
                        node.incarnation()))
                .toList());
    }
}
