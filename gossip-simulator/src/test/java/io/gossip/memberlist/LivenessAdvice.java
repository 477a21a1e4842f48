package io.gossip.memberlist;

import io.gossip.memberlist.internal.delegate.MemberChange;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.probe.Probe;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.WireException;
import java.nio.ByteBuffer;
import java.time.Duration;
import net.bytebuddy.asm.Advice;

/** The code of mutants that break liveness rules; it is copied into methods of the engine. */
@SuppressWarnings("UnusedVariable") // assigned values are read by the method that the advice is copied into
public final class LivenessAdvice {

    /** A callback that does nothing; a lambda in advice could not be called where it is copied to. */
    public static final Runnable NOTHING = () -> {};

    private LivenessAdvice() {}

    /** L1: suspects no member by itself. */
    public static final class Trusting {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue("table") MemberTable table, @Advice.Argument(0) Suspect message) {
            return message.from().equals(table.self().name);
        }
    }

    /** L2: refutes without announcing it. */
    public static final class Mute {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue("table") MemberTable table, @Advice.Argument(1) Message message) {
            return message instanceof Alive alive
                    && alive.incarnation() > 1
                    && alive.node().equals(table.self().name);
        }
    }

    /** L3: merges a suspicion and its refutation into a join. */
    public static final class Newcomer {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(1) MemberChange before,
                @Advice.Argument(2) MemberChange next,
                @Advice.Return(readOnly = false) MemberChange sum) {
            if (before != null && sum != null && sum.kind() == MemberChange.Kind.REANNOUNCED) {
                sum = new MemberChange(MemberChange.Kind.JOINED, next.node());
            }
        }
    }

    /** L3: drops a join when another event follows. */
    public static final class Latest {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(1) MemberChange before,
                @Advice.Argument(2) MemberChange next,
                @Advice.Return(readOnly = false) MemberChange sum) {
            if (before != null && before.kind() == MemberChange.Kind.JOINED && sum != null) {
                sum = next;
            }
        }
    }

    /** L4: has room for eight nodes only. */
    public static final class Full {
        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("table") MemberTable table, @Advice.Return(readOnly = false) boolean may) {
            may = may && table.size() < 8;
        }
    }

    /** L5: leaves without announcing it. */
    public static final class Silent {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(1) Message message, @Advice.Argument(2) Runnable sent) {
            boolean leave = message instanceof Dead dead && dead.isLeave();
            if (leave) {
                sent.run();
            }
            return leave;
        }
    }

    /** L5: waits for ever, if need be. */
    public static final class Patient {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) Duration timeout) {
            timeout = Duration.ofHours(1);
        }
    }

    /** L5: never learns that its leave was sent. */
    public static final class Deaf {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) Runnable sent) {
            sent = NOTHING;
        }
    }

    /** L6: ignores further announcements of a member. */
    public static final class SameMeta {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(0) Alive message,
                @Advice.This MemberEntry entry,
                @Advice.Return(readOnly = false) boolean news) {
            news = news && (entry.isGone() || entry.meta().equals(message.meta()));
        }
    }

    /** L6: does not pass on the announcements of other nodes. */
    public static final class Secretive {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue("table") MemberTable table, @Advice.Argument(1) Message message) {
            return message instanceof Alive alive && !alive.node().equals(table.self().name);
        }
    }

    /** L7: looks for no others as long as it has a member. */
    public static final class Content {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue("table") MemberTable table) {
            return table.memberCount() > 1;
        }
    }

    /** L9: does not announce suspicions. */
    public static final class Discreet {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(1) Message message) {
            return message instanceof Suspect;
        }
    }

    /** L12: announces itself with every probe. */
    public static final class Talkative {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("tools") Probe.Tools tools) {
            tools.membership().reannounceSelf(tools.table().self().incarnation() + 1);
        }
    }

    /** L12: sends something else with each probe, if it is called n1. */
    public static final class SeldomTalkative {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("tools") Probe.Tools tools) {
            MemberEntry self = tools.table().self();
            if (self.name.equals("n1")) {
                tools.sender().send(new Message.Nack(0), self.address().socketAddress(), PacketSender.NO_LISTENER);
            }
        }
    }

    /** L15: accepts only one node with another version, until most nodes have that version. */
    public static final class OneOfAKind {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(0) Alive message,
                @Advice.FieldValue("table") MemberTable table,
                @Advice.Return(readOnly = false) boolean sane) {
            int same = 0;
            int others = 0;
            for (MemberEntry entry : table.entries()) {
                if (!entry.isGone() && !entry.name.equals(message.node())) {
                    boolean alike = entry.versions().protocolCurrent()
                                    == message.versions().protocolCurrent()
                            && entry.versions().delegateCurrent()
                                    == message.versions().delegateCurrent();
                    same += alike ? 1 : 0;
                    others += alike ? 0 : 1;
                }
            }
            sane = sane && (same == 0 || same >= others);
        }
    }

    /** L15: ignores leaves. */
    public static final class Faithful {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue("table") MemberTable table, @Advice.Argument(0) Dead message) {
            return message.isLeave() && !message.node().equals(table.self().name);
        }
    }

    /** L15: removes labels without checking them. */
    public static final class AnyLabel {
        @Advice.OnMethodExit(onThrowable = WireException.class)
        static void exit(
                @Advice.Argument(0) ByteBuffer in,
                @Advice.Return(readOnly = false) int header,
                @Advice.Thrown(readOnly = false) Throwable thrown) {
            if (thrown != null) {
                thrown = null;
                boolean labelled = in.get(in.position()) == (byte) 0xF4;
                header = labelled ? 2 + (in.get(in.position() + 1) & 0xFF) : 0;
            }
        }
    }
}
