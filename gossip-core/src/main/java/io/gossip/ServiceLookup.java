package io.gossip;

import io.gossip.discovery.Catalog;
import io.gossip.internal.local.LocalSearch;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.StateQuery;
import io.gossip.memberlist.internal.content.PageQuery;
import io.gossip.serf.Cause;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Tags;
import io.gossip.wire.NodeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/** Reads a cluster's services or members from its seeds, for a program that is not a member. */
final class ServiceLookup {

    private ServiceLookup() {}

    /** See {@link GossipBuilder#lookup}. */
    static Catalog services(NodePlan plan, String service) {
        Predicate<String> wanted = name -> service.isEmpty() || service.equalsIgnoreCase(name);
        List<Node> found = ask(plan, nodes -> catalog(nodes).services().stream().anyMatch(wanted));
        // The seeds have checked the tags against certificates, but not the instances that agents offer.
        return AttachmentLookup.catalog(
                found.stream().map(ServiceLookup::member).toList(),
                plan.certifiedNames() != CertifiedNames.VERIFIED,
                pages -> NodeResources.withoutNode(
                        plan,
                        way -> PageQuery.ask(
                                        plan.config().memberlist(), way.loop(), way.transport(), way.nonces(), pages)
                                .join()));
    }

    /** See {@link GossipBuilder#lookupMembers}. A seed that is alone may just have started, so the others are then waited for. */
    static List<Member> members(NodePlan plan) {
        return ask(plan, nodes -> nodes.size() > 1).stream()
                .map(ServiceLookup::member)
                .sorted(Comparator.comparing(Member::name))
                .toList();
    }

    private static List<Node> ask(NodePlan plan, Predicate<Collection<Node>> enough) {
        MemberlistConfig config = withSeeds(plan);
        try {
            return NodeResources.withoutNode(
                    plan,
                    way -> StateQuery.ask(config, way.loop(), way.transport(), way.resolver(), way.nonces(), enough)
                            .join());
        } catch (CompletionException e) {
            throw e.getCause() instanceof IOException silence
                    ? new UncheckedIOException(silence.getMessage(), silence)
                    : e;
        }
    }

    private static MemberlistConfig withSeeds(NodePlan plan) {
        MemberlistConfig config = plan.config().memberlist();
        return plan.joinLocalNodes()
                ? config.toBuilder()
                        .seeds(LocalSearch.seeds(plan.bindAddress(), config))
                        .build()
                : config;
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
