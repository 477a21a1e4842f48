package io.gossip.memberlist.internal.probe;

import io.gossip.internal.Problem;
import io.gossip.memberlist.Inspection;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.delegate.DelegateInvoker;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.link.PendingAcks;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.memberlist.internal.link.StreamClient.Pinged;
import io.gossip.memberlist.internal.link.TcpFallback;
import io.gossip.memberlist.internal.report.Warnings;
import io.gossip.memberlist.internal.spread.DirectSender;
import io.gossip.memberlist.internal.swim.HelperSelection;
import io.gossip.memberlist.internal.swim.LocalHealth;
import io.gossip.memberlist.internal.swim.Membership;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.transport.Transport;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import io.gossip.wire.Versions;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to reach a node (protocol reference, section 8.3; Lifeguard, section IV-A):
 *
 * <pre>
 * 0                    ping
 * probe timeout / 10   ping over TCP
 * probe timeout        ask helpers to ping the node
 * probe interval       no ack: suspect the node
 * </pre>
 *
 * <p>If the host refuses the TCP connection, the process has ended or a firewall rejects connections. Helpers are then
 * asked at once ({@link IndirectProbe}). Unless one of them reaches the target, callers learn of the refusal, but the probe
 * continues: only silence until its end raises a suspicion ({@link Refinement#REFUSAL}; without it, the TCP ping also
 * waits for the probe timeout).
 *
 * <p>A node that live members have refused lately reports a refusal only at the end of the probe. Otherwise each short
 * pause of a target would make all callers avoid it.
 *
 * <p>If no helper answers, the fault may be on this side. A refusal then stays with this node, and the target is not
 * suspected as long as members ping this node: they are alive, and probe the target themselves.
 *
 * <p>A failed probe worsens the {@link LocalHealth} only if its target was no suspect yet, helpers were asked, and none has answered
 * promptly. Lifeguard counts each silent helper, and the target if there is no helper. But those may simply be dead. The survivors of a mass
 * failure, or the partner of a process that keeps crashing, would then probe slowly just when they have most to find.
 *
 * <p>The timeouts only run once a message has really been sent, so that delays on this side do not count against the
 * target. Without {@link Refinement#CLOCK_WAITS_FOR_SENDING}, a probe that could not be sent in time fails as soon as
 * it has been sent.
 *
 * <p>An ack counts regardless of its source, because only the target and the helpers know the sequence number
 * ({@link PendingAcks}). The pings contain no return address, so acks are sent to where the ping came from. A probe
 * therefore tests its target, whether or not this node can be reached at the address that it announces.
 *
 * <p>A host also answers a UDP packet for a closed port, with ICMP's <em>port unreachable</em>. But the JDK and Netty
 * cannot read that answer from a UDP socket that serves many peers, so the probe uses TCP. The error <em>No route to
 * host</em> is no refusal here, because the cause may be this node's own network. Windows reports a refusal after about
 * 2 s, which is too late for a probe. A node on Windows therefore relies on suspicion for all members to which it has
 * no idle connection.
 *
 * <p>Not counting dead helpers has a price. A few nodes that are cut off together suspect the others sooner, and one of
 * two nodes does not slow its probes when the other answers late.
 *
 * <p>The ping over TCP keeps a cluster without UDP running, which hides that fault.
 */
public final class Probe implements PendingAcks.Listener, Transport.SendListener {

    private static final Logger log = LoggerFactory.getLogger(Probe.class);

    /** A firewall usually drops UDP for a long time, so the warning is seldom repeated. */
    private static final Duration SILENCE_AFTER_A_WARNING = Duration.ofMinutes(10);

    private static final int NODES_WARNED_OF = 1_000;

    /** An ack is late after the probe timeout divided by this number. Most networks need a hundredth of the timeout. */
    private static final int LATE = 10;

    /**
     * The components that every {@link Probe} of a node uses.
     *
     * @param onAnswer receives each member that has answered, and the time at which its probe began
     */
    public record Tools(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            Membership membership,
            DelegateInvoker invoker,
            LocalHealth health,
            PendingAcks pendingAcks,
            HelperSelection helpers,
            PacketSender sender,
            DirectSender direct,
            StreamClient streams,
            TcpFallback tcp,
            LogLimiter limiter,
            ObjLongConsumer<MemberEntry> onAnswer,
            Warnings warnings,
            MemberlistMetrics metrics) {}

    private final Tools tools;
    private final MemberEntry target;
    private final long incarnation;
    private final NodeState stateAtStart;
    private final long intervalNanos;
    private final long sequence;
    private final boolean urgent;
    private final Consumer<Probe> done;
    private final IndirectProbe indirectProbe;
    private long begunAt;
    private long startedAt;
    private long askedAt;
    private int unsentRequests;
    private int expectedNacks;
    private int nacks;
    private boolean othersAsked;
    private boolean askedOverTcp;
    private boolean answeredOverTcp;
    private boolean acked;
    private boolean refused;
    private boolean unsendable;
    private @Nullable Timer timer;
    private @Nullable Timer tcpTimer;
    private boolean finished;

    private final Transport.SendListener requests = PacketSender.whenEnded(this::requestLeft);

    /**
     * Creates a probe without starting it.
     *
     * @param intervalNanos how long the whole probe may take
     * @param urgent whether the node has probably failed, so that the TCP ping is sent immediately
     * @param done called once when the result is known
     */
    public Probe(Tools tools, MemberEntry target, long intervalNanos, boolean urgent, Consumer<Probe> done) {
        this.tools = tools;
        this.target = target;
        this.incarnation = target.incarnation();
        this.stateAtStart = target.state();
        this.intervalNanos = intervalNanos;
        this.sequence = tools.pendingAcks().newNumber();
        this.urgent = urgent;
        this.done = done;
        this.indirectProbe = new IndirectProbe(tools, target, sequence);
    }

    /** Limits the warnings about each node. */
    public static LogLimiter newLimiter(EventLoop loop) {
        return new LogLimiter(loop::nanoTime, SILENCE_AFTER_A_WARNING, NODES_WARNED_OF);
    }

    /** The time after which an ack is late. */
    static long lateNanos(MemberlistConfig config) {
        return config.probing().timeout().toNanos() / LATE;
    }

    /** Sends the ping. A suspect also receives the suspicion, so that it can refute immediately (Lifeguard, Buddy System). */
    public void start() {
        begunAt = loop().nanoTime();
        tools.pendingAcks().register(sequence, this);
        Ping ping = ping();
        InetSocketAddress to = target.address().socketAddress();
        if (stateAtStart != NodeState.ALIVE && tools.config().probing().buddySystem()) {
            Suspect suspicion =
                    new Suspect(incarnation, target.name, tools.config().name());
            if (tools.sender().sendAlone(List.of(ping, suspicion), to, target.versions(), this)) {
                return;
            }
        }
        tools.sender().send(ping, to, this);
    }

    @Override
    public void sent() {
        if (!finished) {
            startedAt = tools.config().has(Refinement.CLOCK_WAITS_FOR_SENDING) ? loop().nanoTime() : begunAt;
            long timeoutNanos = tools.config().probing().timeout().toNanos();
            long leftNanos = startedAt + timeoutNanos - loop().nanoTime();
            if (tools.config().has(Refinement.REFUSAL)) {
                tcpTimer = loop().schedule(urgent ? 0 : lateNanos(tools.config()), this::askOverTcp);
            }
            if (leftNanos > 0) {
                timer = loop().schedule(leftNanos, this::askOthers);
            } else {
                askOthers();
            }
        }
    }

    /** Asks helpers immediately: a node that this one cannot reach may be reachable for others. */
    @Override
    public void failed(Throwable cause) {
        if (!finished) {
            log.debug("Could not send a ping to '{}': {}", Printable.of(target.name), cause.toString());
            unsendable = true;
            startedAt = loop().nanoTime();
            askOthers();
        }
    }

    @Override
    public void acked(Ack ack) {
        tools.onAnswer().accept(target, begunAt);
        if (timer != null && !othersAsked) { // the ack may arrive before the ping is reported as sent
            tools.invoker().pingCompleted(target.snapshot(), loop().nanoTime() - startedAt, ack.payload());
        }
        acked = true;
        if (refused) {
            tools.health().refusalWasWrong();
        }
        indirectProbe.succeeded();
        finish();
        creditHealth();
    }

    @Override
    public void nacked() {
        nacks++;
    }

    Inspection.OpenProbe inspect() {
        return new Inspection.OpenProbe(target.name, sequence, startedAt, intervalNanos);
    }

    /** Ends the probe without a result. */
    void inconclusive() {
        if (!finished) {
            cancel();
            done.accept(this);
        }
    }

    private void askOthers() {
        othersAsked = true;
        askedAt = loop().nanoTime();
        List<MemberEntry> helpers = indirectProbe.firstHelpers();
        for (MemberEntry helper : helpers) {
            boolean nack = helper.versions().protocolMax() >= Versions.NACK;
            expectedNacks += nack ? 1 : 0;
            unsentRequests++;
            indirectProbe.ask(helper, nack, requests);
        }
        if (helpers.isEmpty()) {
            awaitOthers();
        }
    }

    private void requestLeft() {
        unsentRequests--;
        if (unsentRequests == 0 && !finished) {
            awaitOthers();
        }
    }

    private void awaitOthers() {
        long now = loop().nanoTime();
        if (tools.config().has(Refinement.CLOCK_WAITS_FOR_SENDING)) {
            startedAt += now - askedAt;
        }
        long leftNanos = startedAt + intervalNanos - now;
        if (leftNanos <= 0) {
            timeIsOver();
            return;
        }
        askOverTcp();
        indirectProbe.afterSilence();
        timer = loop().schedule(leftNanos, this::timeIsOver);
    }

    private void askOverTcp() {
        if (askedOverTcp
                || target.versions().protocolMax() < Versions.TCP_PING
                || !tools.tcp().allows(target.name)) {
            return;
        }
        askedOverTcp = true;
        long leftNanos = startedAt + intervalNanos - loop().nanoTime();
        tools.streams().pingOverTcp(target.address().socketAddress(), ping(), leftNanos, this::tcpPingEnded);
    }

    private void tcpPingEnded(Pinged reply) {
        answeredOverTcp = reply == Pinged.ANSWERED;
        if (reply != Pinged.REFUSED || !tools.config().has(Refinement.REFUSAL)) {
            return;
        }
        if (acked) {
            tools.health().refusalWasWrong();
        } else if (!finished && target.state() == NodeState.ALIVE) {
            refused = true;
            othersAsked = true;
            indirectProbe.afterRefusal(this::refusalWasChecked);
        }
    }

    private void refusalWasChecked() {
        if (!tools.health().distrustsRefusals()) {
            reportRefusal();
        }
    }

    private void reportRefusal() {
        if (indirectProbe.isUnheard()) {
            tools.membership().refused(accusation(true), false);
        } else {
            accuse(accusation(true));
        }
    }

    private Suspect accusation(boolean ofRefusal) {
        return new Suspect(incarnation, target.name, tools.config().name(), ofRefusal);
    }

    /** An urgent probe sends its result to no member directly, because all callers of the member may be making one at this moment. */
    private void accuse(Suspect accusation) {
        boolean news = target.state() == NodeState.ALIVE
                && target.incarnation() == incarnation
                && !(accusation.refused() && target.wasRefused());
        tools.membership().suspect(accusation);
        if (news && !urgent) {
            tools.direct().accused(accusation);
        }
    }

    private Ping ping() {
        return new Ping(sequence, target.name, null, tools.config().name());
    }

    private void timeIsOver() {
        finish();
        if (answeredOverTcp) {
            tools.limiter()
                    .log(
                            "no UDP",
                            target.name,
                            suppressed -> tools.warnings()
                                    .warn(
                                            Problem.Kind.NO_UDP,
                                            log,
                                            target.name,
                                            "'{}' answers over TCP but not over UDP: check that no firewall drops"
                                                    + " UDP packets to {}",
                                            Printable.of(target.name),
                                            target.address()));
            creditHealth();
            return;
        }
        log.debug("'{}' did not answer a probe", Printable.of(target.name));
        if (refused) {
            reportRefusal(); // in case it was distrusted, or the helpers were slow
        }
        if (!isMute()) {
            accuse(accusation(false));
        }
        boolean surprising = stateAtStart == NodeState.ALIVE && indirectProbe.lacksPromptAnswer();
        if (surprising || !tools.config().has(Refinement.REFUSAL)) {
            // Helpers that do not even send a nack indicate a problem of this node.
            tools.health().adjust(expectedNacks > 0 ? Math.max(0, expectedNacks - nacks) : 1);
        }
    }

    /**
     * Whether this node hears members, but none hears it. Pings may be two intervals apart. Those from before the probe
     * count only after a refusal: after silence, they would delay a node that has just been cut off.
     */
    private boolean isMute() {
        long lookBackNanos = refused ? tools.config().probing().interval().toNanos() : 0;
        return nacks == 0 && indirectProbe.isUnheard() && tools.helpers().pingedSince(begunAt - lookBackNanos);
    }

    /** An ack is a sign of good health, unless this node could not even send the ping (section 9.4). */
    private void creditHealth() {
        if (!unsendable) {
            tools.health().adjust(-1);
        }
    }

    private void finish() {
        tools.metrics().probeEnded(loop().nanoTime() - begunAt);
        tools.health().probed(!othersAsked);
        cancel();
        done.accept(this);
    }

    /** Ends the probe without calling {@code done}. */
    void cancel() {
        finished = true;
        tools.pendingAcks().remove(sequence);
        indirectProbe.end();
        Tasks.cancel(timer);
        Tasks.cancel(tcpTimer);
    }

    private EventLoop loop() {
        return tools.loop();
    }
}
