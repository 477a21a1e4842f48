package io.gossip.memberlist.internal.swim;

import io.gossip.memberlist.Inspection.OpenProbe;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.ProbeConfig;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.link.PendingAcks;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.memberlist.internal.link.StreamClient.Pinged;
import io.gossip.memberlist.internal.link.TcpFallback;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.wire.Address;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.IndirectPing;
import io.gossip.wire.Message.Ping;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks whether a node with a certain name runs at a certain address, to settle what two nodes disagree about. A call takes the same ways
 * as a {@code Probe}: a ping, and after the probe timeout helpers and TCP. Unlike a probe, it works for nodes that are not members, and has
 * no consequences of its own.
 *
 * <p>When two clusters with certificates merge, their nodes cannot read each other's packets yet. They are then asked over streams, which
 * also carry the keys.
 */
public final class LivenessCheck {

    /** The acks of this many calls fit into a small receive buffer. */
    static final int MAX_OPEN = 128;

    /** Each stream may cost a TLS handshake. */
    private static final int MAX_OPEN_WITH_NEW_KEY = 8;

    /** Further calls count as unanswered. */
    static final int MAX_WAITING = 10_000;

    private record Callee(String name, Address address) {}

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final HelperSelection helpers;
    private final PendingAcks pendingAcks;
    private final PacketSender sender;
    private final Supplier<StreamClient> streams;
    private final BooleanSupplier keyIsNew;
    private final TcpFallback tcp;
    private final Map<Callee, Call> calls = new HashMap<>();
    private final Set<Call> open = new LinkedHashSet<>();
    private final Queue<Call> waiting = new ArrayDeque<>();
    private boolean stopped;

    public LivenessCheck(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            HelperSelection helpers,
            PendingAcks pendingAcks,
            PacketSender sender,
            Supplier<StreamClient> streams,
            TcpFallback tcp,
            BooleanSupplier keyIsNew) {
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.helpers = helpers;
        this.pendingAcks = pendingAcks;
        this.sender = sender;
        this.streams = streams;
        this.keyIsNew = keyIsNew;
        this.tcp = tcp;
    }

    /**
     * Calls a node, or waits for the call that is under way.
     *
     * @param answered receives whether the node has answered within about a probe interval
     */
    public void ask(String name, Address address, Consumer<Boolean> answered) {
        if (stopped) {
            return;
        }
        if (isFull()) {
            answered.accept(false);
            return;
        }
        Callee callee = new Callee(name, address);
        Call call = calls.get(callee);
        if (call == null) {
            call = new Call(callee);
            calls.put(callee, call);
            waiting.add(call);
        }
        call.listeners.add(answered);
        startWaiting();
    }

    boolean isFull() {
        return waiting.size() >= MAX_WAITING;
    }

    /** Begins the open calls again: this node was paused, so a missing ack proves nothing. */
    public void stalled() {
        List.copyOf(open).forEach(Call::ping);
    }

    /** Ends all calls without a result. */
    public void stop() {
        stopped = true;
        waiting.clear();
        List.copyOf(open).forEach(Call::close);
    }

    /** The step of each open call that is waiting for an ack. */
    public List<OpenProbe> openPings() {
        return open.isEmpty() ? List.of() : open.stream().map(Call::inspect).toList();
    }

    private void startWaiting() {
        int max = keyIsNew.getAsBoolean() ? MAX_OPEN_WITH_NEW_KEY : MAX_OPEN;
        while (open.size() < max && !waiting.isEmpty()) {
            waiting.remove().start();
        }
    }

    private final class Call implements PendingAcks.Listener {

        private final Callee callee;
        private final List<Consumer<Boolean>> listeners = new ArrayList<>(1);
        private long sequence;
        private long waitsSince;
        private long waitNanos;
        private @Nullable Timer timer;

        Call(Callee callee) {
            this.callee = callee;
        }

        void start() {
            open.add(this);
            sequence = pendingAcks.newNumber();
            pendingAcks.register(sequence, this);
            ping();
        }

        void ping() {
            InetSocketAddress to = callee.address.socketAddress();
            if (keyIsNew.getAsBoolean() && table.memberAt(to) == null) {
                await(4 * config.probing().timeout().toNanos(), () -> end(false));
                streams.get().ping(to, question(), waitNanos, this::streamEnded);
                return;
            }
            await(config.probing().timeout().toNanos(), this::askOthers);
            sender.sendAlone(List.of(question()), to, PacketSender.VERSIONS_UNKNOWN, PacketSender.NO_LISTENER);
        }

        private void askOthers() {
            ProbeConfig probing = config.probing();
            await(Math.max(waitNanos, probing.interval().toNanos() - waitNanos), () -> end(false));
            IndirectPing request = new IndirectPing(sequence, callee.address, callee.name, false, null, config.name());
            for (MemberEntry helper : helpers.first(probing.indirectChecks(), callee.name)) {
                sender.send(request, helper.address().socketAddress(), PacketSender.NO_LISTENER);
            }
            if (tcp.allows(callee.name)) {
                streams.get().pingOverTcp(callee.address.socketAddress(), question(), waitNanos, this::streamEnded);
            }
        }

        private void streamEnded(Pinged reply) {
            if (reply == Pinged.ANSWERED) {
                end(true);
            }
        }

        private Ping question() {
            return new Ping(sequence, callee.name, null, config.name());
        }

        private void await(long nanos, Runnable then) {
            Tasks.cancel(timer);
            waitsSince = loop.nanoTime();
            waitNanos = nanos;
            timer = loop.schedule(nanos, then);
        }

        @Override
        public void acked(Ack ack) {
            end(true);
        }

        private void end(boolean answered) {
            if (open.contains(this)) {
                close();
                listeners.forEach(listener -> listener.accept(answered));
                startWaiting();
            }
        }

        void close() {
            Tasks.cancel(timer);
            open.remove(this);
            calls.remove(callee);
            pendingAcks.remove(sequence);
        }

        OpenProbe inspect() {
            return new OpenProbe(callee.name, sequence, waitsSince, waitNanos);
        }
    }
}
