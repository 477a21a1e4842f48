package io.gossip.serf.internal.query;

import io.gossip.internal.Problem;
import io.gossip.memberlist.internal.MemberlistLayer;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Printable;
import io.gossip.serf.Query;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.message.PushPullState.Origin;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes every member warn when two clusters merge that did not know each other, as after an address was reused.
 *
 * <p>Gossip alone can merge them within a second, so no single message shows it. The next push/pull between the sides does: two nodes
 * have only just heard of each other, although both have long been in a cluster. Either of them then tells the rest with a query.
 *
 * <p>The same holds after a split during which nodes were started. So each cluster has a number, which is the start time of its oldest
 * node, and the two nodes must also have different numbers. A node takes over a lower number from members that it met while it was
 * new, or has known for longer than a merge is looked for.
 */
public final class MergeDetector {

    /** Says that its sender has seen a merge. The payload is the address of a member of the other cluster, as text. */
    static final String QUERY = Queries.INTERNAL + "clusters-merged";

    private static final Logger log = LoggerFactory.getLogger(MergeDetector.class);

    /** Nodes that start together may form groups at first. Those that meet within this time belong together. */
    private static final long NEW_SECONDS = 10;

    /** For this long after two nodes have met, their push/pulls can show a merge. A node therefore reports at most one in that time. */
    private static final Duration WINDOW = Duration.ofMinutes(5);

    /** The second query reaches members that gossip has missed. */
    private static final List<Duration> DELAYS = List.of(Duration.ofSeconds(1), Duration.ofSeconds(6));

    private final EventLoop loop;
    private final Members members;
    private final Consumer<Query> asker;
    private final MemberlistLayer memberlist;

    private long cluster;
    private @Nullable Long inCompanySince;
    private long tellsFrom;
    private long logsFrom;

    public MergeDetector(EventLoop loop, Members members, Consumer<Query> asker, MemberlistLayer memberlist) {
        this.loop = loop;
        this.members = members;
        this.asker = asker;
        this.memberlist = memberlist;
        // The hash tells nodes apart that start in the same millisecond.
        this.cluster = (loop.calendarTime().toEpochMilli() << Character.SIZE)
                + (char) members.selfName().hashCode();
        this.tellsFrom = loop.nanoTime();
        this.logsFrom = tellsFrom;
    }

    public Origin origin() {
        String self = members.selfName();
        return new Origin(
                cluster, self, addressOf(members.get(self)), inCompanySince == null ? 0 : secondsSince(inCompanySince));
    }

    private static String addressOf(@Nullable MemberRow member) {
        return member == null ? "" : member.node().address().toString();
    }

    /** Looks at the sender of a state whose members have been merged. */
    public void compare(@Nullable Origin theirs) {
        if (inCompanySince == null && members.othersPresent()) {
            inCompanySince = loop.nanoTime();
        }
        MemberRow other = theirs == null ? null : members.get(theirs.node());
        if (theirs == null
                || other == null
                || theirs.cluster() == cluster
                || !addressOf(other).equals(theirs.address())) {
            return;
        }
        long own = origin().seconds();
        long known = secondsSince(other.knownSinceNanos());
        if (own < known + NEW_SECONDS || known >= WINDOW.toSeconds()) {
            cluster = Math.min(cluster, theirs.cluster());
        } else if (theirs.seconds() >= known + NEW_SECONDS && isPast(tellsFrom)) {
            tellsFrom = loop.nanoTime() + WINDOW.toNanos();
            Query query = Query.of(QUERY, Bytes.of(theirs.address().getBytes(StandardCharsets.UTF_8)));
            DELAYS.forEach(delay -> loop.schedule(delay.toNanos(), () -> asker.accept(query)));
        }
    }

    public void receive(QueryMessage query) {
        if (query.name().equals(QUERY) && isPast(logsFrom)) {
            logsFrom = loop.nanoTime() + WINDOW.toNanos();
            tellsFrom = logsFrom;
            memberlist.warn(
                    Problem.Kind.MERGE,
                    log,
                    "Two clusters that did not know each other have merged: '{}' met the other one at {}. Calls can"
                            + " now cross between them. If they should stay apart, restart one of them with a label"
                            + " of its own",
                    Printable.of(query.sourceNode()),
                    Printable.of(new String(query.payload().toArray(), StandardCharsets.UTF_8)));
        }
    }

    private long secondsSince(long nanos) {
        return Duration.ofNanos(loop.nanoTime() - nanos).toSeconds();
    }

    private boolean isPast(long nanos) {
        return loop.nanoTime() - nanos >= 0;
    }
}
