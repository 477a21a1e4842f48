package io.gossip.simulator.waves;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistConfigBuilder;
import io.gossip.runtime.NamedList;
import io.gossip.runtime.Subscription;
import io.gossip.serf.Cause;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.Tags;
import io.gossip.simulator.Chance;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.wire.FramingConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Applications that offer a service and call each other. It follows the member list that each of their nodes publishes. */
final class Cluster implements SimulationListener {

    /** Is told when a caller begins or ceases to call a member. */
    interface Watcher {
        void changed(Life caller, String member, boolean called);
    }

    /** A member that a caller took for failed. */
    record Failure(String caller, String member) {}

    private static final String SERVICE = "service";

    /** As long as the five tags of a typical registration. One tag needs less memory in each of millions of rows. */
    private static final Map<String, String> OFFER = Map.of(SERVICE, "x".repeat(72));

    /** The default of {@code gossip.leave-timeout}. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    final Simulation simulation;
    private final Map<Life, NamedList<Member>> views = new HashMap<>();
    private final List<Watcher> watchers = new ArrayList<>();
    private final Set<Failure> failures = new HashSet<>();
    private Map<String, String> firstTags = OFFER;

    /** @param loss the share of packets that are lost */
    Cluster(long seed, double loss) {
        Chance chance = new Chance(seed);
        RandomGenerator names = chance.stream("names");
        simulation =
                new Simulation(chance, host -> settings(new UUID(names.nextLong(), names.nextLong()) + "-" + host));
        simulation.withSerf(
                memberlist -> SerfConfig.builder(memberlist).tags(firstTags).build());
        simulation.network().setLoss(loss);
        simulation.listen(this);
    }

    /** Compression would take a third of the time, and does not change what fits into a packet. */
    private static MemberlistConfigBuilder settings(String name) {
        return MemberlistConfig.lan(name).framing(FramingConfig.plain().withCompression(false));
    }

    /** Starts members that know each other from the beginning, which saves the cost of their joins, and waits until they are quiet. */
    Cluster formed(int size) {
        simulation.formed(size);
        simulation.time().runUntilIdle();
        simulation.running().forEach(this::follow);
        simulation.advance(Duration.ofSeconds(2));
        settle();
        return this;
    }

    /** Starts an application that offers nothing yet, on a new host. The first host is its seed. */
    Life start() {
        firstTags = Map.of();
        boolean first = simulation.hosts().isEmpty();
        Life life = first ? simulation.addHost().start() : simulation.addHost().start(simulation.host(0));
        simulation.time().runUntilIdle();
        follow(life);
        return life;
    }

    void offer(Life life) {
        life.updateMeta(Tags.encode(OFFER));
    }

    /** Leaves and stops as an application does. */
    void stop(Life life) {
        life.host().leave(LEAVE_TIMEOUT);
        simulation.after(LEAVE_TIMEOUT, () -> {
            if (life.isRunning()) {
                life.host().shutdown();
            }
        });
    }

    /** Waits until no node has anything left to gossip, which may never happen if many packets are lost. */
    void settle() {
        simulation.advanceUntil(
                () -> views.keySet().stream()
                        .allMatch(life -> life.node().inspect().queuedBroadcasts() == 0),
                Duration.ofMinutes(10));
    }

    Subscription watch(Watcher watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    /** Counts what the nodes send from now on, for some time. */
    Traffic count(Duration duration) {
        Traffic traffic = new Traffic();
        simulation.after(duration, simulation.listen(traffic)::close);
        return traffic;
    }

    Set<Failure> failures() {
        return failures;
    }

    double now() {
        return simulation.elapsed().toNanos() / 1e9;
    }

    static NamedList<Member> members(Life life) {
        return life.serf().orElseThrow().members();
    }

    static boolean calls(Life caller, String member) {
        return isCalled(members(caller).find(member));
    }

    /** The load balancer prefers instances that are not suspected. */
    private static boolean isCalled(@Nullable Member member) {
        return member != null
                && member.status() == MemberStatus.ALIVE
                && !member.suspected()
                && member.tags().containsKey(SERVICE);
    }

    private void follow(Life life) {
        views.put(life, members(life));
    }

    @Override
    public void stepped(Life life) {
        NamedList<Member> before = views.get(life);
        if (before != null && before != members(life)) {
            follow(life);
            NamedList.<Member>changes(
                    before.all(), members(life).all(), Member::name, (old, now) -> changed(life, old, now));
        }
    }

    private void changed(Life caller, @Nullable Member before, @Nullable Member now) {
        if (now == null) {
            return;
        }
        // One state exchange can report a failure and correct it to a leave. Listeners get both events.
        boolean corrected = now.cause().reason() == Cause.Reason.DECLARED
                && (before == null || before.status() == MemberStatus.ALIVE);
        if (now.status() == MemberStatus.FAILED || corrected) {
            failures.add(new Failure(caller.name(), now.name()));
        }
        boolean called = isCalled(now);
        if (called != isCalled(before)) {
            watchers.forEach(watcher -> watcher.changed(caller, now.name(), called));
        }
    }

    @Override
    public void ended(Life life) {
        views.remove(life);
        life.host().forgetLives();
    }
}
