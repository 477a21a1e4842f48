package io.gossip.serf.internal.listener;

import io.gossip.runtime.NamedList;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tells one listener when members become suspected, and when a suspicion ends. Runs each time the member list has changed. */
public final class Suspicions implements Runnable {

    private final Supplier<List<Member>> members;
    private final Consumer<Member> listener;

    /** If the listener throws an exception, it gets the rest at the next change. */
    private final Queue<Member> untold = new ArrayDeque<>();

    private List<Member> known = List.of();

    public Suspicions(Supplier<List<Member>> members, Consumer<Member> listener) {
        this.members = members;
        this.listener = listener;
    }

    /** Called by the dispatcher, never concurrently. */
    @Override
    public void run() {
        List<Member> before = known;
        known = members.get();
        NamedList.<Member>changes(before, known, Member::name, this::changed);
        for (Member member = untold.poll(); member != null; member = untold.poll()) {
            listener.accept(member);
        }
    }

    private void changed(@Nullable Member before, @Nullable Member member) {
        if (member == null || member.suspected() == (before != null && before.suspected())) {
            return;
        }
        boolean gone = member.status() == MemberStatus.LEFT || member.status() == MemberStatus.FAILED;
        if (member.suspected() || !gone) {
            untold.add(member);
        }
    }
}
