package io.gossip.memberlist;

import io.gossip.memberlist.internal.delegate.DelegateInvoker;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.link.PendingAcks;
import io.gossip.memberlist.internal.probe.Probe;
import io.gossip.memberlist.internal.swim.MemberMessageRouter;
import io.gossip.memberlist.internal.swim.Membership;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.memberlist.internal.table.Suspicion;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import io.gossip.wire.WireOutput;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.bytebuddy.asm.Advice;

/** The code that mutants run instead of, before or after methods of the engine; it is copied into these methods. */
@SuppressWarnings("UnusedVariable") // assigned values are read by the method that the advice is copied into
public final class MutantAdvice {

    /** Type of a message of the application. */
    public static final byte USER = 8;

    /** The largest cluster in which any node has gossiped. */
    public static int largest;

    private MutantAdvice() {}

    /** S34: suspects a member because a call to it failed. */
    public static final class Credulous {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("tools") Probe.Tools tools, @Advice.Argument(0) String name) {
            MemberEntry called = tools.table().get(name);
            if (called != null && called != tools.table().self()) {
                tools.membership().suspect(new Suspect(called.incarnation(), name, "a caller"));
            }
        }
    }

    /** S1: takes an older announcement for a newer one. */
    public static final class Older {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(0) Alive message,
                @Advice.This MemberEntry entry,
                @Advice.Return(readOnly = false) boolean news) {
            news = message.incarnation() != entry.incarnation();
        }
    }

    /** S2: takes an accusation at a later incarnation for a confirmation of the earlier one. */
    public static final class Forgetful {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue("table") MemberTable table, @Advice.Argument(0) Suspect message) {
            MemberEntry entry = table.get(message.node());
            Suspicion running = entry == null ? null : entry.suspicion();
            if (running == null || message.incarnation() <= entry.incarnation()) {
                return false;
            }
            running.confirm(message.from());
            return true;
        }
    }

    /** S3: forgets nodes that left as soon as dead ones. */
    public static final class LikeTheDead {
        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("reapAfterNanos") long dead, @Advice.Return(readOnly = false) long keep) {
            keep = dead;
        }
    }

    /** S4: invents the next incarnation of a suspect. */
    public static final class Invent {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Node node) {
            if (node.state() == NodeState.SUSPECT) {
                node = new Node(
                        node.name(),
                        node.address(),
                        node.meta(),
                        node.versions(),
                        node.incarnation() + 1,
                        node.state());
            }
        }
    }

    /** S7: announces something else with the same incarnation. */
    public static final class SameIncarnation {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue(value = "incarnation", readOnly = false) long incarnation) {
            incarnation = Math.max(0, incarnation - 1);
        }
    }

    /** S8: adds a node twice. */
    public static final class Twice {
        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) MemberEntry entry, @Advice.FieldValue("order") List<MemberEntry> order) {
            order.add(entry);
        }
    }

    /** S9: does not report that a member is gone. */
    public static final class Tactful {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(1) Node node) {
            return !node.state().isMember();
        }
    }

    /** S10: gives back twice the time. */
    public static final class Generous {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(0) long nanos,
                @Advice.FieldValue(value = "startedAt", readOnly = false) long startedAt) {
            startedAt += nanos;
        }
    }

    /** S11: counts one confirmation too many. */
    public static final class OneMore {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) int confirmations) {
            confirmations++;
        }
    }

    /** S12: takes a suspicion for a death. */
    public static final class Rash {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(
                @Advice.This Membership membership,
                @Advice.FieldValue("table") MemberTable table,
                @Advice.Argument(0) Suspect message) {
            if (message.node().equals(table.self().name)) {
                return false;
            }
            membership.dead(new Dead(message.incarnation(), message.node(), message.from()));
            return true;
        }
    }

    /** S13: accepts any ack as the expected one. */
    public static final class AnyAck {
        @Advice.OnMethodEnter
        static void enter(
                @Advice.Argument(value = 0, readOnly = false) io.gossip.wire.Message.Ack ack,
                @Advice.FieldValue("listeners") Map<Long, PendingAcks.Listener> listeners) {
            for (Long sequence : listeners.keySet()) {
                ack = new io.gossip.wire.Message.Ack(sequence, Bytes.EMPTY);
            }
        }
    }

    /** S14: does not bound the health score. */
    public static final class Unclamped {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(
                @Advice.Argument(0) int delta, @Advice.FieldValue(value = "score", readOnly = false) int score) {
            score += delta;
            return true;
        }
    }

    /** S16: uses the largest size that the cluster ever had. */
    public static final class Nostalgic {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) int nodes) {
            largest = Math.max(largest, nodes);
            nodes = largest;
        }
    }

    /** S16: answers all accusers, once for each packet. */
    public static final class Talkative {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(
                @Advice.Argument(0) InetSocketAddress source,
                @Advice.Argument(1) String accused,
                @Advice.FieldValue("config") MemberlistConfig config,
                @Advice.FieldValue("table") MemberTable table,
                @Advice.FieldValue("sender") PacketSender sender,
                @Advice.FieldValue(value = "told", readOnly = false) boolean told) {
            MemberEntry self = table.self();
            if (!accused.equals(config.name()) || self.state() != NodeState.ALIVE) {
                return false;
            }
            if (!told) {
                told = true;
                sender.sendAlone(List.of(self.announcement()), source, self.versions(), PacketSender.NO_LISTENER);
            }
            return true;
        }
    }

    /** S16: says everything twice. */
    public static final class Insistent {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(1) InetSocketAddress source,
                @Advice.Argument(2) MemberEntry accused,
                @Advice.FieldValue("told") boolean told,
                @Advice.FieldValue("sender") PacketSender sender) {
            if (told) {
                sender.sendAlone(List.of(accused.announcement()), source, accused.versions(), PacketSender.NO_LISTENER);
            }
        }
    }

    /** S16: repeats what it tells the node of an announcement. */
    public static final class Repetitive {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(0) Message.Alive claim,
                @Advice.Argument(1) Message message,
                @Advice.FieldValue("sender") PacketSender sender) {
            for (int i = 0; i < 20; i++) {
                sender.sendAlone(
                        List.of(message), claim.address().socketAddress(), claim.versions(), PacketSender.NO_LISTENER);
            }
        }
    }

    /** S21: waits for one more answer until the probe ends. */
    public static final class Expectant {
        public static final PendingAcks.Listener IGNORED = ack -> {};

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("tools") Probe.Tools tools, @Advice.FieldValue("pings") List<Long> pings) {
            long number = tools.pendingAcks().newNumber();
            pings.add(number);
            tools.pendingAcks().register(number, IGNORED);
        }
    }

    /** S16: corrects nodes that have not asked. */
    public static final class Officious {
        @Advice.OnMethodEnter
        static void enter(
                @Advice.Argument(0) InetSocketAddress source,
                @Advice.Argument(1) String node,
                @Advice.Argument(2) long incarnation,
                @Advice.FieldValue("table") MemberTable table,
                @Advice.FieldValue("sender") PacketSender sender) {
            MemberEntry entry = table.get(node);
            if (entry != null && entry.state() == NodeState.ALIVE && incarnation < entry.incarnation()) {
                sender.sendAlone(List.of(entry.announcement()), source, entry.versions(), PacketSender.NO_LISTENER);
            }
        }
    }

    /** S16: asks the suspect as well, again and again. */
    public static final class Nosy {
        @Advice.OnMethodEnter
        static void enter(
                @Advice.Argument(0) MemberEntry suspect,
                @Advice.Argument(1) String accuser,
                @Advice.FieldValue("table") MemberTable table,
                @Advice.FieldValue("config") MemberlistConfig config,
                @Advice.FieldValue("sender") PacketSender sender) {
            MemberEntry self = table.get(config.name());
            Suspect suspicion = new Suspect(suspect.incarnation(), suspect.name, accuser);
            Ping ping = new Ping(0, suspect.name, self.address(), self.name);
            for (int i = 0; i < 20; i++) {
                sender.sendAlone(
                        List.of(suspicion, ping),
                        suspect.address().socketAddress(),
                        suspect.versions(),
                        PacketSender.NO_LISTENER);
            }
        }
    }

    /** S16: calls back twice for one packet. */
    public static final class Hoarse {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(0) Alive announced,
                @Advice.Return Suspect objection,
                @Advice.FieldValue("returnerTold") boolean returnerTold,
                @Advice.FieldValue("sender") PacketSender sender) {
            if (!returnerTold && objection != null) {
                sender.sendAlone(
                        List.of(objection),
                        announced.address().socketAddress(),
                        announced.versions(),
                        PacketSender.NO_LISTENER);
            }
        }
    }

    /** S16: calls back nodes that are dead according to gossip. */
    public static final class Mourning {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(0) Alive announced,
                @Advice.FieldValue("config") MemberlistConfig config,
                @Advice.FieldValue("table") MemberTable table,
                @Advice.Return(readOnly = false) Suspect objection) {
            MemberEntry entry = table.get(announced.node());
            if (entry != null && entry.state() == NodeState.DEAD && !entry.isNews(announced)) {
                objection = new Suspect(entry.refutableIncarnation(), entry.name, config.name());
            }
        }
    }

    /** S16: calls a node back at its old address, although its name has moved to another one. */
    public static final class Elsewhere {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(0) Alive announced,
                @Advice.FieldValue("config") MemberlistConfig config,
                @Advice.FieldValue("table") MemberTable table,
                @Advice.Return(readOnly = false) Suspect objection) {
            MemberEntry entry = table.get(announced.node());
            if (entry != null
                    && entry.state() == NodeState.LEFT
                    && !entry.address().equals(announced.address())
                    && announced.incarnation() <= entry.incarnation()) {
                objection = new Suspect(entry.refutableIncarnation(), entry.name, config.name());
            }
        }
    }

    /** S16: takes messages of the application for two packets. */
    public static final class Endless {
        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) List<Bytes> into) {
            int size = into.size();
            for (int i = 0; i < size && size < 100; i++) {
                if (into.get(i).at(0) == USER) {
                    into.add(into.get(i));
                }
            }
        }
    }

    /** S17: lets no piece of news replace another one. */
    public static final class Nameless {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) String name) {
            name = null;
        }
    }

    /** S33: answers no pings once there is no room for further nodes. */
    public static final class FullAndSilent {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(
                @Advice.FieldValue("table") MemberTable table, @Advice.FieldValue("admission") AdmissionConfig config) {
            return table.size() >= config.maxMembers();
        }
    }

    /** S33: probes no members once there is no room for further nodes. */
    public static final class FullAndIdle {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("tools") Probe.Tools tools, @Advice.Return(readOnly = false) MemberEntry target) {
            if (tools.table().size() >= tools.config().admission().maxMembers()) {
                target = null;
            }
        }
    }

    /** S17: keeps an extra copy of the first piece of a stream, which is never read. */
    public static final class Hoarding {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("complete") boolean complete,
                @Advice.FieldValue(value = "received", readOnly = false) WireOutput received,
                @Advice.FieldValue(value = "start", readOnly = false) int start) {
            if (!complete && start == 0 && received.length() > 0) {
                start = received.length();
                WireOutput both = new WireOutput(0);
                both.put(received.view());
                both.put(received.view());
                received = both;
            }
        }
    }

    /** S17: forgets how many questions it has asked. */
    public static final class AsMany {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue(value = "waiting", readOnly = false) int waiting) {
            waiting = 0;
        }
    }

    /** S17: forgets how many events wait. */
    public static final class Countless {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue(value = "waiting", readOnly = false) int waiting) {
            waiting = 0;
        }
    }

    /** S18: suspects the senders of unreadable packets. */
    public static final class Touchy {
        @Advice.OnMethodEnter
        static void enter(
                @Advice.FieldValue("router") MemberMessageRouter router,
                @Advice.FieldValue("table") MemberTable table,
                @Advice.FieldValue("source") InetSocketAddress source) {
            for (MemberEntry entry : table.entries()) {
                if (entry.address().socketAddress().equals(source)) {
                    router.suspect(new Suspect(entry.incarnation(), entry.name, table.self().name));
                    return;
                }
            }
        }
    }

    /** S22: uses an unseeded random source. */
    public static final class Unseeded {
        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) List<MemberEntry> entries) {
            Collections.shuffle(entries);
        }
    }

    /** S30: takes the same nonces in every process. */
    public static final class SameNonces {
        @Advice.OnMethodEnter
        static void enter(
                @Advice.Argument(0) String concern,
                @Advice.Argument(value = 1, optional = true, readOnly = false) long index) {
            if (concern.equals("nonces")) {
                index = 0;
            }
        }
    }

    /** L15: opens messages with the primary key only. */
    public static final class PrimaryOnly {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) List<?> keys) {
            keys = keys.subList(0, Math.min(1, keys.size()));
        }
    }

    /** S33: calls the application on the loop. */
    public static final class OnTheLoop {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue("tell") Consumer<Object> tell, @Advice.Argument(0) Object event) {
            tell.accept(event);
            return true;
        }
    }

    /** S33: answers no ping before the application has answered. */
    public static final class WaitingForTheApplication {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue("invoker") DelegateInvoker invoker) {
            return invoker.unansweredQuestions() > 0;
        }
    }

    /** S33: probes no member before the application has answered. */
    public static final class NobodyBeforeTheApplication {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("tools") Probe.Tools tools, @Advice.Return(readOnly = false) MemberEntry target) {
            if (tools.invoker().unansweredQuestions() > 0) {
                target = null;
            }
        }
    }

    /** S33: does not catch exceptions of the application. */
    public static final class Unguarded {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(1) Supplier<?> code) {
            Object unused = code.get();
        }
    }

    /** S32: does everything at once. */
    public static final class AtOnce {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long delayNanos) {
            delayNanos = 0;
        }
    }
}
