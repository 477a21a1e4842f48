package io.gossip.memberlist.internal.watch;

import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.link.PendingAcks;
import io.gossip.memberlist.internal.link.SecureStreams;
import io.gossip.memberlist.internal.probe.FailureDetector;
import io.gossip.memberlist.internal.probe.Probe;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.wire.Address;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Ping;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an idle connection to one member, and finds out what its end means (protocol reference, section 6.11).
 *
 * <p>A proxy or a firewall can end the connection as well as the death of the process. So the end only raises a doubt:
 * the member is pinged, and a new connection is opened. Any answer ends the doubt. Until then, the member is gone if the
 * new connection
 *
 * <ul>
 *   <li>is refused,
 *   <li>has not connected after a short wait, since Windows reports a refusal only after 2 s, or
 *   <li>is closed, as by a proxy in front of a dead process. A live member that has no room for the connection
 *       closes it too, and may have lost the ping in the same rush. So it is pinged again, and the wait starts again.
 *       A proxy closes promptly and a busy member late, so the wait grows with that delay.
 * </ul>
 *
 * <p>A connection that is accepted and stays silent shows nothing, because the process may be paused.
 *
 * <p>When a proxy restarts, all callers of a member doubt it at once, and their TLS handshakes would keep it from
 * answering for seconds. So in a large cluster the first new connection is only a {@linkplain WatchStream#knock knock},
 * and the callers spread all further ones over time.
 *
 * <p>The kernel closes the connections of a killed process within milliseconds. With a large heap it takes longer,
 * because the kernel first frees the memory. To notice a kill as quickly by probes, each caller would have to send a
 * hundred packets a second to each member that it calls.
 *
 * <p>Until the new connection is open, the caller learns of a kill from its calls and from probes. If a proxy refuses
 * connections while it restarts, callers avoid the member until the member has answered their ping.
 */
final class Watch implements WatchStream.Listener {

    /** The short wait, in addition to two round trips. */
    private static final long TIMEOUT_NANOS = Duration.ofMillis(25).toNanos();

    /** This many connections may follow each other at once; after that, one for each {@link #PAUSE_NANOS}. */
    private static final int BURST = 5;

    /** Also the pause after a failed attempt, which doubles with each further one, and the longest between pings. */
    private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    /**
     * A member that is gone is probed after the probe timeout divided by this number. Not at once, because such a probe
     * tells the whole cluster of a refusal, even if the ack is on its way.
     */
    private static final int SILENT = 4;

    /** A member copes with this many callers that connect at once. */
    private static final int FEW_CALLERS = 50;

    /** The time that a member gets for each further caller: a few TLS handshakes. */
    private static final long NANOS_PER_CALLER = Duration.ofMillis(5).toNanos();

    private static final Timer NO_TIMER = () -> {};

    /**
     * What all watches of a node use.
     *
     * @param gone the names of the members that are gone, for readers on other threads
     */
    record Tools(
            Probe.Tools probing,
            FailureDetector detector,
            SecureStreams streams,
            BadInputReporter badInput,
            GoneMembers gone,
            RandomGenerator random) {}

    private final Tools tools;
    private final Probe.Tools node;
    private final EventLoop loop;
    private final MemberEntry member;
    private final Address address;
    private final Doubt doubt = new Doubt();
    private @Nullable WatchStream stream;
    private Timer nextAttempt = NO_TIMER;
    private long pauseNanos = PAUSE_NANOS;

    /** When the attempts so far would have ended if each took {@link #PAUSE_NANOS}. */
    private long paidOffAt;

    /** The shortest time in which TCP has connected; negative before the first confirmation. */
    private long roundTripNanos = -1;

    private volatile boolean open;

    /** When the last probe began that the member has answered; initially, when the member became known. */
    long answeredProbeBegunAt;

    Watch(Tools tools, MemberEntry member) {
        this.answeredProbeBegunAt = member.knownSince;
        this.tools = tools;
        this.node = tools.probing();
        this.loop = node.loop();
        this.member = member;
        this.address = member.address();
        this.paidOffAt = loop.nanoTime();
    }

    /** May be called from any thread. */
    boolean isOpen() {
        return open;
    }

    boolean isAt(Address current) {
        return address.equals(current);
    }

    /** Opens a connection, as soon as the rate allows it. */
    void connect() {
        connect(false);
    }

    private void connect(boolean knock) {
        nextAttempt.cancel();
        closeStream();
        long now = loop.nanoTime();
        long debtNanos = Math.max(0, paidOffAt - now);
        long waitNanos = debtNanos - (BURST - 1) * PAUSE_NANOS;
        if (waitNanos > 0) {
            nextAttempt = loop.schedule(waitNanos, this::connect);
            return;
        }
        paidOffAt = now + debtNanos + PAUSE_NANOS;
        stream = new WatchStream(tools, member.name, this);
        if (knock) {
            stream.knock(address.socketAddress());
            connectAfter(2 * doubt.answerTimeoutNanos());
        } else {
            stream.open(address.socketAddress());
        }
        doubt.connecting();
    }

    /** The member has announced itself or was reported, so it may have restarted. */
    void heardOf() {
        doubt.ping();
    }

    void heartbeat() {
        if (open && stream != null) {
            stream.heartbeat();
        }
    }

    void stop() {
        open = false;
        nextAttempt.cancel();
        doubt.end();
        closeStream();
    }

    @Override
    public void held(long connectNanos) {
        roundTripNanos = roundTripNanos < 0 ? connectNanos : Math.min(roundTripNanos, connectNanos);
        pauseNanos = PAUSE_NANOS;
        doubt.end();
        open = true;
    }

    @Override
    public void declined() {
        doubt.end();
        connectLater();
    }

    @Override
    public void ended(boolean refused) {
        if (open) {
            open = false;
            doubt.raise();
            connectInDoubt();
            return;
        }
        doubt.attemptFailed(refused);
        if (!refused && doubt.mayTryAgain()) {
            connectInDoubt();
        } else {
            connectLater();
        }
    }

    private void connectInDoubt() {
        connect(spreadNanos() > 0 && tools.streams().usesTls(address.socketAddress()));
    }

    private void connectLater() {
        stream = null;
        connectAfter(pauseNanos);
        pauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE_NANOS);
    }

    /** Adds a random delay, because the other callers may be doing the same. */
    private void connectAfter(long nanos) {
        long spreadNanos = spreadNanos();
        nextAttempt.cancel();
        nextAttempt =
                loop.schedule(nanos + (spreadNanos > 0 ? tools.random().nextLong(spreadNanos) : 0), this::connect);
    }

    /** Any member may be a caller. */
    private long spreadNanos() {
        int callers = Math.min(node.table().memberCount(), HeldStreams.MAX_STREAMS);
        return Math.max(0, callers - FEW_CALLERS) * NANOS_PER_CALLER;
    }

    private void closeStream() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }

    /**
     * Lasts from the end of a held connection until the member answers. It and its tasks exist beforehand, because the
     * first use of their classes takes milliseconds.
     */
    private final class Doubt implements PendingAcks.Listener {

        private final Runnable pingTask = this::keepPinging;
        private final Runnable verdictTask = this::onAnswerTimeout;
        private final Runnable lastLookTask = this::lookOnceMore;
        private boolean raised;
        private long since;
        private long sequence;
        private long betweenPingsNanos;
        private Timer nextPing = NO_TIMER;
        private @Nullable Timer answerTimer;
        private boolean triedAgain;

        void raise() {
            triedAgain = false;
            raised = true;
            since = loop.nanoTime();
            sequence = node.pendingAcks().newNumber();
            betweenPingsNanos = answerTimeoutNanos();
            node.pendingAcks().register(sequence, this);
            keepPinging();
        }

        /** Without updates, which a dead member would use up. */
        void ping() {
            if (raised) {
                Ping ping = new Ping(sequence, member.name, null, node.config().name());
                node.sender()
                        .sendAlone(List.of(ping), address.socketAddress(), member.versions(), PacketSender.NO_LISTENER);
            }
        }

        void connecting() {
            if (raised && answerTimer == null) {
                answerTimer = loop.schedule(answerTimeoutNanos(), lastLookTask);
            }
        }

        /** Once: a dying process closes its sockets one after another, so the first new connection may be accepted. */
        boolean mayTryAgain() {
            boolean may = raised && !triedAgain;
            triedAgain = true;
            return may;
        }

        void attemptFailed(boolean refused) {
            if (raised && refused) {
                tools.gone().add(member.name);
            } else if (raised) {
                ping();
                stopWaiting();
                long lateNanos = Math.max(0, loop.nanoTime() - since - answerTimeoutNanos());
                answerTimer = loop.schedule(answerTimeoutNanos() + Math.min(2 * lateNanos, PAUSE_NANOS), lastLookTask);
            }
        }

        @Override
        public void acked(Ack ack) {
            answered();
        }

        void end() {
            if (!raised) {
                return;
            }
            raised = false;
            tools.gone().remove(member.name);
            node.pendingAcks().remove(sequence);
            nextPing.cancel();
            stopWaiting();
        }

        private void stopWaiting() {
            if (answerTimer != null) {
                answerTimer.cancel();
                answerTimer = null;
            }
        }

        private long answerTimeoutNanos() {
            return TIMEOUT_NANOS + 2 * roundTripNanos;
        }

        /** Lets the loop read its sockets first: this node may have been paused too briefly for the loop to notice. */
        private void lookOnceMore() {
            answerTimer = loop.schedule(0, verdictTask);
        }

        private void onAnswerTimeout() {
            if (stream == null || !stream.isConnected()) {
                tools.gone().add(member.name);
            }
        }

        private void keepPinging() {
            if (answeredProbeBegunAt - since > 0) { // through a helper, perhaps
                answered();
                return;
            }
            ping();
            nextPing = loop.schedule(betweenPingsNanos, pingTask);
            betweenPingsNanos = Math.min(2 * betweenPingsNanos, PAUSE_NANOS);
            long silentNanos = node.config().probing().timeout().toNanos() / SILENT;
            if (tools.gone().contains(member.name) && loop.nanoTime() - since >= silentNanos) {
                tools.detector().probeNow(member.name);
            }
        }

        private void answered() {
            end();
            if (stream == null || stream.isKnock()) {
                closeStream();
                connectAfter(0);
            }
        }
    }
}
