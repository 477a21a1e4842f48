package io.gossip.spring.boot.actuate;

import io.gossip.GossipNode;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.NameConflict;
import io.gossip.serf.Serf;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * The health of the node itself. Failed members are counted, but do not make this node unhealthy.
 *
 * <p>The health is {@code UP} while the node is a member, {@code OUT_OF_SERVICE} while it leaves and {@code DOWN} once
 * it is closed. It is also {@code DOWN}, with the detail {@code error}, if the node {@linkplain GossipNode#failure() no
 * longer works}, until the starter has replaced it.
 *
 * <p>It is {@code OUT_OF_SERVICE}, with the detail {@code nameConflict}, while other nodes do not see this one because
 * {@linkplain Serf#nameConflict another has its name}.
 *
 * <p>The detail {@code isolated} says why none of the seeds answers. The detail {@code cutOffFrom} is the number of
 * members that failed together, if this node is probably cut off from them. Both leave the health {@code UP}, because
 * the first node of a cluster is alone, too; {@code isolated} can be configured to mean {@code DOWN}.
 *
 * <p>The detail {@code certificate} lists the {@linkplain GossipNode#certificateWarnings warnings about the certificate}, and does not
 * change the health either. Nor does the detail {@code emergencyFile}, which says what that file does while it exists.
 */
public final class GossipHealthIndicator extends AbstractHealthIndicator {

    private final GossipNode node;
    private final boolean downWhenIsolated;
    private final Consumer<Health.Builder> further;

    /**
     * Creates an indicator that is {@code UP} even if the node is isolated.
     *
     * @param node the node
     */
    public GossipHealthIndicator(GossipNode node) {
        this(node, false);
    }

    /**
     * Creates an indicator.
     *
     * @param node the node
     * @param downWhenIsolated whether the health is {@code DOWN} while the node is alone and none of its seeds answers
     */
    public GossipHealthIndicator(GossipNode node, boolean downWhenIsolated) {
        this(node, downWhenIsolated, builder -> {});
    }

    /** @param further adds what the starter knows beside the node */
    GossipHealthIndicator(GossipNode node, boolean downWhenIsolated, Consumer<Health.Builder> further) {
        super("Gossip health check failed");
        this.further = further;
        this.node = node;
        this.downWhenIsolated = downWhenIsolated;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        Serf serf = node.serf();
        Optional<String> isolation = serf.isolation();
        isolation.ifPresent(why -> builder.withDetail("isolated", why));
        Optional<NameConflict> conflict = serf.nameConflict();
        conflict.ifPresent(known -> builder.withDetail("nameConflict", known.toString()));
        List<String> certificateWarnings = node.certificateWarnings();
        if (!certificateWarnings.isEmpty()) {
            builder.withDetail("certificate", certificateWarnings);
        }
        List<Member> members = serf.members();
        long cutOffFrom = count(members, member -> isFailed(member) && member.suspected());
        if (cutOffFrom > 0) {
            builder.withDetail("cutOffFrom", cutOffFrom);
        }
        switch (serf.state()) {
            case ALIVE -> {
                Status connected = conflict.isPresent() ? Status.OUT_OF_SERVICE : Status.UP;
                builder.status(isolation.isPresent() && downWhenIsolated ? Status.DOWN : connected);
            }
            case LEAVING, LEFT -> builder.outOfService();
            case SHUTDOWN -> builder.down();
        }
        node.failure().ifPresent(builder::down);
        further.accept(builder);
        builder.withDetail("node", serf.self().name())
                .withDetail("address", node.advertisedAddress().toString())
                .withDetail("alive", count(members, member -> member.status() == MemberStatus.ALIVE))
                .withDetail("suspected", count(members, member -> !isFailed(member) && member.suspected()))
                .withDetail("failed", count(members, GossipHealthIndicator::isFailed))
                .withDetail("healthScore", serf.healthScore());
    }

    private static boolean isFailed(Member member) {
        return member.status() == MemberStatus.FAILED;
    }

    private static long count(List<Member> members, Predicate<Member> which) {
        return members.stream().filter(which).count();
    }
}
