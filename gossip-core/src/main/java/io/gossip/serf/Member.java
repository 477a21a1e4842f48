package io.gossip.serf;

import io.gossip.internal.Secrets;
import io.gossip.runtime.Printable;
import io.gossip.wire.Address;
import io.gossip.wire.Versions;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of one member of the cluster as this node knows it at one moment; immutable. Equality ignores the {@code cause}, of which each
 * node knows something else.
 *
 * @param name its name, unique in the cluster
 * @param address its address
 * @param tags what it announces about itself; unmodifiable, sorted by key
 * @param status the status this node assigns to it
 * @param versions the protocol versions it announced
 * @param incarnation how often it has announced itself or refuted a suspicion, 0 to 2^32 - 1; only the member itself raises it
 * @param suspected whether callers should prefer other members: either it is alive but does not answer or its host refuses connections, or
 *     it failed together with most others, so that this node may be the one that is cut off
 * @param cause why it is in this state, and since when
 */
public record Member(
        String name,
        Address address,
        Map<String, String> tags,
        MemberStatus status,
        Versions versions,
        long incarnation,
        boolean suspected,
        Cause cause) {

    /**
     * A member that is not suspected, for an unknown cause.
     *
     * @param name its name
     * @param address its address
     * @param tags what it announces about itself; copied
     * @param status the status this node assigns to it
     * @param versions the protocol versions it announced
     * @param incarnation how often it has announced itself or refuted a suspicion
     */
    public Member(
            String name,
            Address address,
            Map<String, String> tags,
            MemberStatus status,
            Versions versions,
            long incarnation) {
        this(name, address, tags, status, versions, incarnation, false, Cause.UNKNOWN);
    }

    /**
     * Makes the tags unmodifiable and sorts them.
     *
     * @param name its name
     * @param address its address
     * @param tags what it announces about itself; copied
     * @param status the status this node assigns to it
     * @param versions the protocol versions it announced
     * @param incarnation how often it has announced itself or refuted a suspicion
     * @param suspected whether callers should prefer other members
     * @param cause why it is in this state, and since when
     */
    public Member {
        tags = SortedTags.copyOf(tags);
    }

    private List<Object> identity() {
        return List.of(name, address, tags, status, versions, incarnation, suspected);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Member that && identity().equals(that.identity());
    }

    @Override
    public int hashCode() {
        return identity().hashCode();
    }

    /** All fields, with name and tags escaped for logs. */
    @Override
    public String toString() {
        return "Member[name=" + Printable.of(name) + ", address=" + address + ", tags="
                + Printable.of(Secrets.mask(tags).toString())
                + ", status=" + status + ", versions=" + versions + ", incarnation=" + incarnation
                + ", suspected=" + suspected + ", since=" + cause.since() + ", reason=" + cause.reason()
                + ", reportedBy=" + Printable.of(cause.reportedBy().toString()) + "]";
    }
}
