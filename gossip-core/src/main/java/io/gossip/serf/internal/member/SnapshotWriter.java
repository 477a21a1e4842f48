package io.gossip.serf.internal.member;

import io.gossip.memberlist.SeedAddress;
import io.gossip.runtime.NamedList;
import io.gossip.runtime.Outbox;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.snapshot.SnapshotFile;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link SnapshotFile} of a node up to date, if it has one (serf protocol reference, section 10.3).
 *
 * <p>The dispatcher writes the file, because the event loop must not wait for a disk. The time of a query, and by {@code Subscriptions} that of
 * a user event, is written just before the application gets it. So none is delivered twice, even if the process is killed; one that is delivered
 * at that moment can be lost.
 */
public final class SnapshotWriter {

    private final @Nullable SnapshotFile file;
    private final Outbox outbox;

    /** All members when this run last wrote some; only used by the dispatcher. */
    private List<Member> recorded = List.of();

    public SnapshotWriter(@Nullable SnapshotFile file, Outbox outbox) {
        this.file = file;
        this.outbox = outbox;
    }

    /**
     * Records queries, whether there is a handler or not: they expire before the next start.
     *
     * @param receiver delivers them through the outbox
     */
    public Consumer<QueryMessage> recording(Consumer<QueryMessage> receiver) {
        SnapshotFile to = file;
        if (to == null) {
            return receiver;
        }
        return query -> {
            outbox.run(() -> to.queryTime(query.time()));
            receiver.accept(query);
        };
    }

    /**
     * Records the members; must be called each time they have been published.
     *
     * @param lost returns the members that this node looks for
     * @param lostSince returns when they were lost
     * @param memberTime time of the last message about members
     * @param eventTime user events up to this time are older than this node's membership
     */
    public void published(
            Members members,
            Supplier<List<SeedAddress>> lost,
            Supplier<Map<String, Instant>> lostSince,
            long memberTime,
            long eventTime) {
        SnapshotFile to = file;
        if (to != null) {
            List<SeedAddress> missing = lost.get();
            Map<String, Instant> since = lostSince.get();
            outbox.run(() -> {
                write(to, members.view());
                to.lost(missing, since);
                to.memberTime(memberTime);
                to.eventTime(eventTime);
            });
        }
    }

    /** While this node leaves, others may do the same, and are needed all the more after a restart. */
    private void write(SnapshotFile to, Members.View view) {
        if (view.self().status() != MemberStatus.ALIVE) {
            to.left();
            return;
        }
        List<Member> all = view.members().all();
        if (all.stream().noneMatch(member -> isOtherAlive(member, view))) {
            return; // the last ones remain
        }
        List<SeedAddress> before = new ArrayList<>();
        List<SeedAddress> after = new ArrayList<>();
        NamedList.changes(recorded, all, Member::name, (old, now) -> {
            addIfOtherAlive(old, view, before);
            addIfOtherAlive(now, view, after);
        });
        if (recorded.isEmpty()) {
            to.members(after); // replaces those of the last run
        } else {
            to.membersChanged(before, after);
        }
        recorded = all;
    }

    private static void addIfOtherAlive(@Nullable Member member, Members.View view, List<SeedAddress> into) {
        if (member != null && isOtherAlive(member, view)) {
            into.add(SeedAddress.of(member.name(), member.address()));
        }
    }

    private static boolean isOtherAlive(Member member, Members.View view) {
        return member.status() == MemberStatus.ALIVE
                && !member.name().equals(view.self().name());
    }
}
