package io.gossip.serf.internal.member;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.internal.Wait;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.internal.message.Broadcasts;
import io.gossip.serf.internal.message.JoinIntent;
import io.gossip.serf.internal.message.LamportClock;
import io.gossip.serf.internal.message.LeaveIntent;
import io.gossip.wire.Bytes;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates join and leave intents, applies them to this node and gossips them (serf protocol reference, section 5). */
public final class Announcer {

    private static final Logger log = LoggerFactory.getLogger(Announcer.class);

    /** How many gossip intervals a leave that all members have confirmed waits for gossip, which may reach nodes that are just joining. */
    private static final int INTERVALS_IF_CONFIRMED = 5;

    private final String selfName;
    private final EventLoop loop;
    private final long timeoutNanos;
    private final long confirmedNanos;
    private final LamportClock clock;
    private final Members members;
    private final MemberLifecycle lifecycle;
    private final Broadcasts broadcasts;
    private final DirectAnnouncer directAnnouncer;

    public Announcer(
            EventLoop loop,
            SerfConfig config,
            LamportClock clock,
            Members members,
            MemberLifecycle lifecycle,
            Broadcasts broadcasts,
            DirectAnnouncer directAnnouncer) {
        this.selfName = config.memberlist().name();
        this.loop = loop;
        this.timeoutNanos = config.broadcastTimeout().toNanos();
        this.confirmedNanos =
                INTERVALS_IF_CONFIRMED * config.memberlist().gossip().interval().toNanos();
        this.clock = clock;
        this.members = members;
        this.lifecycle = lifecycle;
        this.broadcasts = broadcasts;
        this.directAnnouncer = directAnnouncer;
    }

    /** Announces that this node has joined, or refutes that it leaves. */
    public void announceJoin() {
        JoinIntent intent = new JoinIntent(clock.time(), selfName);
        lifecycle.joinIntent(intent);
        broadcasts.add(Broadcasts.Kind.INTENT, intent.encode());
    }

    /**
     * Declares that a node is gone.
     *
     * @param done called when the message has been sent often enough, at once if there is no other member, and at the latest after the
     *     broadcast timeout
     */
    public void announceLeave(String name, boolean prune, Runnable done) {
        announceLeave(name, prune, false, done);
    }

    /**
     * Announces that this node leaves.
     *
     * @param done called when the members have confirmed it and it has been gossiped, at once if there is no other member, and at the latest
     *     after the broadcast timeout
     */
    public void announceOwnLeave(Runnable done) {
        announceLeave(selfName, false, true, done);
    }

    private void announceLeave(String name, boolean prune, boolean directly, Runnable done) {
        LeaveIntent intent = new LeaveIntent(clock.time(), name, prune);
        clock.increment();
        // Must be read before the intent is applied: if it is about the only other member, that member must get it to
        // refute it. Go reads it afterwards.
        boolean heard = members.othersPresent();
        lifecycle.leaveIntent(intent, name.equals(selfName) ? List.of() : List.of(selfName));
        if (!heard) {
            done.run();
            return;
        }
        Wait wait = new Wait(loop, directly ? 2 : 1, done);
        Bytes message = intent.encode();
        if (broadcasts.add(Broadcasts.Kind.INTENT, message, wait::partEnded)) {
            wait.limit(
                    timeoutNanos,
                    () -> log.warn("Timed out announcing that {} leaves; some members may not know it yet", name));
            if (directly) {
                directAnnouncer.leave(message, knownToAll -> {
                    if (knownToAll) {
                        wait.limit(confirmedNanos, () -> {});
                    }
                    wait.partEnded();
                });
            }
        } else {
            log.warn("Cannot announce that {} leaves: the name is too long for a packet", name);
            wait.over();
        }
    }
}
