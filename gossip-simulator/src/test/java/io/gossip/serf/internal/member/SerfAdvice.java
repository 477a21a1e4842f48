package io.gossip.serf.internal.member;

import io.gossip.memberlist.Node;
import io.gossip.serf.Member;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.internal.message.LeaveIntent;
import io.gossip.serf.internal.message.PushPullState;
import io.gossip.serf.internal.message.QueryMessage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import net.bytebuddy.asm.Advice;

/** The code that mutants run before methods of the Serf layer; it is copied into these methods. */
@SuppressWarnings("UnusedVariable") // assigned values are read by the method that the advice is copied into
public final class SerfAdvice {

    private SerfAdvice() {}

    /** S23: goes back to a time that is earlier. */
    public static final class Yielding {
        @Advice.OnMethodEnter
        static void enter(
                @Advice.Argument(0) long seen, @Advice.FieldValue(value = "time", readOnly = false) long time) {
            time = seen;
        }
    }

    /** S24: takes every event for a new one. */
    public static final class AnyEvent {
        @Advice.OnMethodExit
        static void exit(@Advice.Argument(1) Object thing, @Advice.Return(readOnly = false) boolean isNew) {
            isNew = isNew || thing instanceof PushPullState.Event;
        }
    }

    /** S25: takes every query for a new one. */
    public static final class AnyQuery {
        @Advice.OnMethodExit
        static void exit(@Advice.Argument(1) Object thing, @Advice.Return(readOnly = false) boolean isNew) {
            isNew = isNew || thing instanceof Long;
        }
    }

    /** S28: reports the last change even if the listener already knows it. */
    public static final class Latest {
        @Advice.OnMethodExit
        static void exit(@Advice.Argument(2) MemberEvent next, @Advice.Return(readOnly = false) MemberEvent sum) {
            sum = next;
        }
    }

    /** L11: registers a second copy of a query, which never ends. */
    public static final class Twice {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("pending") Map<Long, Object> pending, @Advice.Argument(0) QueryMessage query) {
            if (pending.containsKey(query.time())) {
                pending.put(-query.time(), pending.get(query.time()));
            }
        }
    }

    /** S26: forgets how new the last intent was. */
    public static final class Gullible {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("members") Members members, @Advice.Argument(0) LeaveIntent intent) {
            MemberRow row = members.get(intent.node());
            if (row != null) {
                row.statusTime = 0;
            }
        }
    }

    /** S27: ignores a member's intent to leave. */
    public static final class Suspicious {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("members") Members members, @Advice.Argument(0) Node node) {
            MemberRow row = members.get(node.name());
            if (row != null && row.status == MemberStatus.LEAVING) {
                row.status = MemberStatus.ALIVE;
            }
        }
    }

    /** S27: reaps as if it were ten seconds later. */
    public static final class Hasty {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long nowNanos) {
            nowNanos += 10_000_000_000L;
        }
    }

    /** S35: takes a member that has left for a live one, but not one that is leaving. */
    public static final class Haunted {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) Member member) {
            if (member.status() == MemberStatus.LEFT) {
                member = new Member(
                        member.name(),
                        member.address(),
                        member.tags(),
                        MemberStatus.ALIVE,
                        member.versions(),
                        member.incarnation());
            }
        }
    }

    /** L19: reads the instances of an agent from the first list that had any. */
    public static final class Outdated {
        /** Each mutant loads this class again. */
        public static final AtomicReference<Object> FIRST = new AtomicReference<>();

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) List<?> instances) {
            if (!instances.isEmpty()) {
                FIRST.compareAndSet(null, instances);
                instances = (List<?>) FIRST.get();
            }
        }
    }
}
