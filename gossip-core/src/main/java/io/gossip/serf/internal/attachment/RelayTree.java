package io.gossip.serf.internal.attachment;

import io.gossip.internal.Capability;
import io.gossip.runtime.NamedList;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Whom this node asks for the attachments of a member (serf protocol reference, section 3.13). Only used on the event loop.
 *
 * <p>The members that pass attachments on form a ring. Read from the owner onwards, it is a tree, level by level. No member builds or repairs
 * it. Members that disagree on who is alive still agree on the order, so a parent is closer to the owner than its child, and no request goes
 * in a circle.
 *
 * <p>If its parent does not answer, a member asks a random member instead of the owner. The owner would otherwise get
 * the requests of all descendants of a dead member at once.
 */
final class RelayTree {

    /** How many members ask the same one first. With 1,000 members, the tree has five levels. */
    static final int CHILDREN = 4;

    /** Not by name, or the instances of one service, which restart together, would fill the top of a tree. */
    private static final Comparator<String> RING = Comparator.<String>comparingInt(name -> name.hashCode() * 0x9E3779B9)
            .thenComparing(Comparator.naturalOrder());

    private final String self;
    private final RandomGenerator random;
    private NamedList<Member> members = new NamedList<>(List.of(), Member::name);

    /** Null until it is needed again. */
    private @Nullable List<String> ring;

    RelayTree(String self, RandomGenerator random) {
        this.self = self;
        this.random = random;
    }

    /** Takes the current members. Each difference must be reported to {@link #changed}. */
    void follow(NamedList<Member> now) {
        members = now;
    }

    void changed(@Nullable Member before, @Nullable Member now) {
        if (relays(before) != relays(now)) {
            ring = null;
        }
    }

    static boolean relays(@Nullable Member member) {
        return member != null
                && member.status() == MemberStatus.ALIVE
                && !member.suspected()
                && member.versions().has(Capability.VERSION_MESSAGES);
    }

    String self() {
        return self;
    }

    @Nullable
    Member member(String name) {
        return members.find(name);
    }

    /** The member to ask first; null if that is the owner, and it is unknown. */
    @Nullable
    Member parent(String owner) {
        List<String> names = ring();
        int ownerAt = Collections.binarySearch(names, owner, RING);
        int first = ownerAt < 0 ? -ownerAt - 1 : ownerAt + 1;
        int selfAt = Collections.binarySearch(names, self, RING);
        int place = Math.floorMod((selfAt < 0 ? -selfAt - 1 : selfAt) - first, Math.max(1, names.size()));
        return member(place < CHILDREN ? owner : names.get((first + place / CHILDREN - 1) % names.size()));
    }

    /** A random other member of the tree. If all members choose one, the owner is chosen about twice. */
    @Nullable
    Member anyone(String owner) {
        List<String> names = ring();
        String name = names.isEmpty() ? self : names.get(random.nextInt(names.size()));
        return member(name.equals(self) ? owner : name);
    }

    private List<String> ring() {
        if (ring == null) {
            ring = members.all().stream()
                    .filter(RelayTree::relays)
                    .map(Member::name)
                    .sorted(RING)
                    .toList();
        }
        return ring;
    }
}
