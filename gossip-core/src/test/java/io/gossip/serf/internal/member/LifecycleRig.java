package io.gossip.serf.internal.member;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Node;
import io.gossip.runtime.Outbox;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.SerfEvent;
import io.gossip.serf.Tags;
import io.gossip.serf.Vectors;
import io.gossip.serf.internal.listener.Listeners;
import io.gossip.serf.internal.message.JoinIntent;
import io.gossip.serf.internal.message.LamportClock;
import io.gossip.serf.internal.message.LeaveIntent;
import io.gossip.virtual.DirectDispatcher;
import io.gossip.virtual.VirtualEventLoop;
import io.gossip.virtual.VirtualTime;
import io.gossip.wire.Address;
import io.gossip.wire.NodeState;
import io.gossip.wire.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The rules about members without a network: this node is {@code me}, others are made up. */
public final class LifecycleRig implements MemberLifecycle.Owner {

    static final Versions VERSIONS = new Versions(1, 5, 2, 2, 5, 5);

    public final VirtualTime time = new VirtualTime();
    public final VirtualEventLoop loop = time.eventLoop();
    public final SerfConfig config;
    public final LamportClock clock = new LamportClock();
    public final Members members = new Members("me");
    public final List<String> events = new ArrayList<>();
    public final Outbox outbox = new Outbox(loop, new DirectDispatcher(), members::publish);
    public final List<Consumer<? super SerfEvent>> subscribers = new ArrayList<>();
    final Listeners listeners = new Listeners(loop, outbox, 1000, () -> {}, subscribers);
    final Intents intents;
    public final MemberLifecycle lifecycle;
    final CutOffCheck cutOffCheck;
    final List<String> onPurpose = new ArrayList<>();
    private final Map<String, Integer> addresses = new HashMap<>();
    Consumer<MemberRow> onLeaving = row -> {};
    boolean staying = true;
    public int refutations;
    int flaps;

    public LifecycleRig() {
        this(SerfConfig.builder(MemberlistConfig.lan("me").build()).build());
    }

    LifecycleRig(SerfConfig config) {
        this.config = config;
        this.intents = new Intents(loop, config.recentIntentTimeout().toNanos(), 100);
        this.cutOffCheck = new CutOffCheck(config, loop, members, outbox);
        this.lifecycle =
                new MemberLifecycle(loop, config, clock, intents, members, outbox, listeners, cutOffCheck, this);
        subscribers.add(event -> {
            MemberEvent happened = (MemberEvent) event;
            events.add(happened.type() + " " + happened.member().name());
        });
        join("me");
        settle();
        events.clear();
    }

    @Override
    public boolean isStaying() {
        return staying;
    }

    @Override
    public void refuteLeave() {
        refutations++;
    }

    @Override
    public void joined(MemberRow row) {}

    @Override
    public void leaves(MemberRow row) {
        onLeaving.accept(row);
    }

    @Override
    public void left(String name) {
        onPurpose.add(name);
    }

    @Override
    public void flapped() {
        flaps++;
    }

    /** Brings what happened to the listeners. */
    public void settle() {
        time.runUntilIdle();
    }

    /** Each name has an address of its own. */
    private Node at(String name, Map<String, String> tags) {
        return node(name, addresses.computeIfAbsent(name, added -> 1 + addresses.size()), tags);
    }

    /** The member will join at a new address. */
    void move(String name) {
        addresses.put(name + " before", addresses.get(name));
        addresses.put(name, 1 + addresses.size());
    }

    public void join(String name) {
        loop.run(() -> lifecycle.joined(at(name, Map.of())));
    }

    public void gone(String name) {
        loop.run(() -> lifecycle.left(at(name, Map.of())));
    }

    void answered(String name) {
        loop.run(() -> cutOffCheck.answered(name));
    }

    void refused(String name) {
        loop.run(() -> lifecycle.refused(at(name, Map.of())));
    }

    public void suspected(String name) {
        loop.run(() -> lifecycle.suspected(at(name, Map.of())));
    }

    public void updated(String name) {
        loop.run(() -> lifecycle.updated(at(name, Map.of("team", "red"))));
    }

    void reannounced(String name) {
        loop.run(() -> lifecycle.reannounced(at(name, Map.of())));
    }

    public boolean joinIntent(String name, long ltime) {
        return loop.call(() -> lifecycle.joinIntent(new JoinIntent(ltime, name)));
    }

    public boolean leaveIntent(String name, long ltime) {
        return leaveIntent(name, ltime, false);
    }

    public boolean leaveIntent(String name, long ltime, boolean prune) {
        return loop.call(() -> lifecycle.leaveIntent(new LeaveIntent(ltime, name, prune)));
    }

    public MemberStatus status(String name) {
        MemberRow row = members.get(name);
        return row == null ? null : row.status;
    }

    public long statusTime(String name) {
        return members.get(name).statusTime;
    }

    public static Node node(String name, int host, Map<String, String> tags) {
        return new Node(
                name,
                Address.of(Vectors.hex("0a00" + "%04x".formatted(host)), 7946),
                Tags.encode(tags),
                VERSIONS,
                1,
                NodeState.ALIVE);
    }
}
