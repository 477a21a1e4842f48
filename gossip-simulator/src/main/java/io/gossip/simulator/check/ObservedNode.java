package io.gossip.simulator.check;

import io.gossip.memberlist.Inspection;
import io.gossip.simulator.Life;
import io.gossip.simulator.SimulationListener.Kind;
import io.gossip.virtual.VirtualNetwork.Packet;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.PacketFraming;
import io.gossip.wire.WireException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the checker knows about a process: the sum of all events it has reported, and what it does in the current step. */
final class ObservedNode {

    private final Life life;
    private final PacketFraming framing;
    private final Map<String, Belief> beliefs = new LinkedHashMap<>();
    private final List<ObservedPacket> received = new ArrayList<>(1);
    private final List<Message> heard = new ArrayList<>();
    private final List<ReportedChange> changes = new ArrayList<>();
    private @Nullable Inspection last;
    private long rejectedInputs;

    ObservedNode(Life life) {
        this.life = life;
        this.framing = new PacketFraming(
                life.config().framing(),
                life.config().framing().codec().create(life.config().framing().limits()),
                new SplittableRandom(0)); // unused, as nothing is sealed
    }

    Life life() {
        return life;
    }

    String name() {
        return life.name();
    }

    /** What it knows about each node, according to its events. */
    Map<String, Belief> beliefs() {
        return beliefs;
    }

    /** Nanoseconds by its own clock, which may be wrong. */
    long now() {
        return life.loop().nanoTime();
    }

    /** Its internal state after the previous step, or null before the first one. */
    @Nullable
    Inspection last() {
        return last;
    }

    /** The packets it reads in this step. */
    List<ObservedPacket> received() {
        return received;
    }

    /** The messages in these packets. */
    List<Message> heard() {
        return heard;
    }

    /** The changes it has reported in this step. */
    List<ReportedChange> changes() {
        return changes;
    }

    boolean hears(Predicate<Message> what) {
        return heard.stream().anyMatch(what);
    }

    boolean hearsOfDeath(String name) {
        return hears(message -> message instanceof Dead dead && dead.node().equals(name));
    }

    ObservedPacket open(Packet packet) {
        List<Message> messages = new ArrayList<>();
        int[] rejected = new int[1];
        framing.open(ByteBuffer.wrap(packet.bytes()), new PacketFraming.Sink() {
            @Override
            public void message(Message message) {
                messages.add(message);
            }

            @Override
            public void rejected(WireException why) {
                rejected[0]++;
            }
        });
        return new ObservedPacket(this, packet, messages, rejected[0]);
    }

    /** A node ignores everything after a ping for another node, which had its address before. */
    void read(Packet packet) {
        ObservedPacket observed = open(packet);
        List<Message> messages = observed.messages();
        for (int i = 0; i < messages.size(); i++) {
            if (messages.get(i) instanceof Ping ping
                    && !ping.node().isEmpty()
                    && !ping.node().equals(name())) {
                messages = messages.subList(0, i + 1);
            }
        }
        received.add(new ObservedPacket(this, packet, messages, observed.rejected()));
        heard.addAll(messages);
    }

    void believe(ReportedChange change) {
        Belief before = change.before();
        // If a suspect is suspected again, its timeout starts again.
        boolean same = change.kind() != Kind.SUSPECTED
                && before != null
                && before.node().state() == change.after().state();
        long since = before != null && same ? before.sinceNanos() : now();
        beliefs.put(change.after().name(), new Belief(change.after(), since, change.kind() == Kind.REFUSED));
        changes.add(change);
    }

    /** Ends the current step. */
    Step step() {
        Inspection now = life.node().inspect();
        boolean dropped = life.node().rejectedInputs() > rejectedInputs;
        rejectedInputs = life.node().rejectedInputs();
        Step step = new Step(last == null ? now : last, now, received, changes, dropped);
        last = now;
        return step;
    }

    void clear() {
        received.clear();
        heard.clear();
        changes.clear();
    }

    @Override
    public String toString() {
        return life.name().equals(life.host().name()) ? life.toString() : life + " ('" + life.name() + "')";
    }
}
