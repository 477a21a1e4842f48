package io.gossip.simulator.check;

import io.gossip.coordinate.Coordinate;
import io.gossip.memberlist.Inspection.OpenProbe;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.SerfInspection;
import io.gossip.serf.SerfInspection.KnownMember;
import io.gossip.serf.SerfNode;
import io.gossip.simulator.SimulationListener.Kind;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.User;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** The Serf layer of a process that has one. */
final class SerfRules extends Rules {

    private static final long MILLI = 1_000_000;
    private static final byte QUERY_RESPONSE = 5;
    private static final double MIN_HEIGHT = 1e-5;
    private static final double MAX_ERROR = 1.5;

    /** Beyond this number, there may be no room for members that have left. */
    private static final int MIN_LEFT = 50;

    /** Its responses to queries, which contain the time and number of the query. */
    private final Set<Bytes> responses = new HashSet<>();

    /** When each member failed or left. */
    private final Map<String, Long> goneSince = new HashMap<>();

    private @Nullable SerfInspection last;
    private @Nullable Coordinate position;

    SerfRules(ObservedNode process, Checker checker) {
        super(process, checker);
    }

    @Override
    void sent(ObservedPacket packet) {
        for (Message message : packet.messages()) {
            if (message instanceof User user && isResponse(user.payload())) {
                count("query answered");
                if (!responses.add(user.payload())) {
                    violated(Safety.S25, "it sends another response: " + message);
                }
            }
        }
    }

    /** Broadcasts of an application may begin with the same byte. */
    private static boolean isResponse(Bytes payload) {
        return !payload.isEmpty()
                && payload.at(0) == QUERY_RESPONSE
                && payload.text().contains("LTime");
    }

    @Override
    void stepped(Step step) {
        SerfNode serf = process.life().serf().orElse(null);
        if (serf == null) {
            return;
        }
        SerfInspection now = serf.inspect();
        SerfInspection before = last == null ? now : last;
        last = now;
        neverGoesBack("members", before.memberTime(), now.memberTime());
        neverGoesBack("user events", before.eventTime(), now.eventTime());
        neverGoesBack("queries", before.queryTime(), now.queryTime());
        boolean changed = !before.members().equals(now.members());
        if (changed) {
            membersChanged(step, before, now, serf.config());
        }
        if (changed || !step.changes().isEmpty()) {
            agreesWithMembership(now);
        }
        Coordinate current = serf.coordinate(process.name());
        if (current != null && !Objects.equals(current, position)) {
            position = current;
            isPlausible(current, step, serf);
        }
    }

    private void isPlausible(Coordinate own, Step step, SerfNode serf) {
        count("coordinate changed");
        boolean finite = DoubleStream.concat(
                        DoubleStream.of(own.adjustment(), own.height()), DoubleStream.of(own.point()))
                .allMatch(Double::isFinite);
        if (!finite || own.height() < MIN_HEIGHT || !(own.error() > 0 && own.error() <= MAX_ERROR)) {
            violated(Safety.S31, "it is at " + own);
        }
        for (OpenProbe probe : step.before().probes()) {
            Coordinate other = serf.coordinate(probe.node());
            Duration there = other == null ? Duration.ZERO : own.distanceTo(other);
            Duration back = other == null ? Duration.ZERO : other.distanceTo(own);
            if (there.isNegative() || !there.equals(back)) {
                violated(Safety.S31, own + " and " + other + " are " + there + " and " + back + " apart");
            }
        }
    }

    private void neverGoesBack(String clock, long before, long now) {
        int order = Long.compareUnsigned(now, before);
        if (order < 0) {
            violated(
                    Safety.S23,
                    "that of " + clock + " goes from " + Long.toUnsignedString(before) + " to "
                            + Long.toUnsignedString(now));
        } else if (order > 0) {
            count("clock of " + clock + " advanced");
        }
    }

    private void membersChanged(Step step, SerfInspection before, SerfInspection now, SerfConfig config) {
        boolean full = before.members().size() >= config().admission().maxMembers();
        Map<String, KnownMember> known = new LinkedHashMap<>();
        before.members().forEach(member -> known.put(member.name(), member));
        // It no longer receives all intents, and believes what the others tell memberlist.
        boolean leaving =
                now.members().stream().anyMatch(member -> member.name().equals(process.name()) && leaves(member));
        for (KnownMember member : now.members()) {
            KnownMember previous = known.remove(member.name());
            if (!member.equals(previous)) {
                boolean joined = step.changes().stream()
                        .anyMatch(change -> change.kind() == Kind.JOINED
                                && change.after().name().equals(member.name()));
                // A full table may have forgotten the very member that joins again.
                memberChanged(joined && full ? null : previous, member, joined, leaving, now.memberTime());
            }
        }
        boolean manyLeft = now.members().stream().filter(SerfRules::hasLeft).count() >= MIN_LEFT;
        known.values().forEach(member -> removed(member, full || (manyLeft && hasLeft(member)), config));
    }

    private void memberChanged(
            @Nullable KnownMember before, KnownMember after, boolean joined, boolean leaving, long clock) {
        if (Long.compareUnsigned(clock, after.statusTime()) <= 0) {
            violated(Safety.S23, "that of members shows " + Long.toUnsignedString(clock) + " for " + after);
        }
        if (isGone(after)) {
            goneSince.putIfAbsent(after.name(), process.now());
        } else {
            goneSince.remove(after.name());
        }
        if (before == null) {
            return;
        }
        if (before.status() != after.status()) {
            count("serf " + before.status() + " " + after.status());
        }
        int order = Long.compareUnsigned(after.statusTime(), before.statusTime());
        // At the same time, it may be another intent.
        boolean newIntent = order > 0 || (order == 0 && before.mayBeLeave() && !after.mayBeLeave());
        boolean toldMemberlist = leaving && after.status() == MemberStatus.LEFT;
        if (order < 0 || (leaves(after) && !leaves(before) && !newIntent && !toldMemberlist)) {
            violated(Safety.S26, "it sees " + after + " after " + before);
        }
        // A member that joins is alive first, but an intent may change that in the same step.
        if (!joined && !isAllowed(before.status(), after.status(), newIntent)) {
            violated(Safety.S27, "it sees " + after + " after " + before);
        }
    }

    private static boolean isAllowed(MemberStatus before, MemberStatus after, boolean newIntent) {
        return before == after
                || switch (after) {
                    case ALIVE -> before == MemberStatus.LEAVING && newIntent;
                    case LEAVING -> before == MemberStatus.ALIVE;
                    case LEFT -> true;
                    case FAILED -> before == MemberStatus.ALIVE || (before == MemberStatus.LEAVING && newIntent);
                };
    }

    private static boolean leaves(KnownMember member) {
        return member.status() == MemberStatus.LEAVING || member.status() == MemberStatus.LEFT;
    }

    private static boolean hasLeft(KnownMember member) {
        return member.status() == MemberStatus.LEFT;
    }

    private static boolean isGone(KnownMember member) {
        return member.status() == MemberStatus.LEFT || member.status() == MemberStatus.FAILED;
    }

    /** A member may be removed when it has been gone for the configured time, or if there is no room. */
    private void removed(KnownMember member, boolean full, SerfConfig config) {
        count("serf forgot " + member.status());
        boolean failed = member.status() == MemberStatus.FAILED;
        Duration keep = failed ? config.reconnectTimeout() : config.tombstoneTimeout();
        Long since = goneSince.remove(member.name());
        if (since == null) {
            violated(Safety.S27, "it removes " + member + ", which was a member");
        } else if (process.now() - since <= keep.toNanos() && !full) {
            long gone = (process.now() - since) / MILLI;
            violated(Safety.S27, "it removes " + member + " after " + gone + " ms instead of " + keep.toMillis());
        }
    }

    /** The membership layer decides which members are present. */
    private void agreesWithMembership(SerfInspection now) {
        int present = 0;
        for (KnownMember member : now.members()) {
            Belief belief = process.beliefs().get(member.name());
            if (isGone(member) == (belief != null && belief.isMember())) {
                violated(Safety.S27, "it sees " + member + ", and the membership layer sees " + belief);
            }
            present += isGone(member) ? 0 : 1;
        }
        long members =
                process.beliefs().values().stream().filter(Belief::isMember).count();
        if (present != members) {
            violated(Safety.S27, "it knows " + present + " members, and the membership layer sees " + members);
        }
    }
}
