package io.gossip.simulator.chaos;

import io.gossip.memberlist.Node;
import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.check.Budget;
import io.gossip.simulator.check.Gone;
import io.gossip.simulator.check.Liveness;
import io.gossip.simulator.check.News;
import io.gossip.simulator.check.Safety;
import io.gossip.simulator.faults.DelegateTrouble;
import io.gossip.simulator.faults.KeyRotation;
import io.gossip.simulator.faults.Links;
import io.gossip.simulator.faults.Loss;
import io.gossip.simulator.faults.RollOut;
import io.gossip.simulator.faults.Targets;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.wire.Bytes;
import io.gossip.wire.NodeState;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Something that is done to a recovered cluster, with what must follow from it in time. */
public enum Drill {
    /** A process is killed, and does not start again. */
    CRASH(1, recovery -> {
        Life victim = recovery.crashOne();
        recovery.await(new Gone(Liveness.L1, victim.name(), NodeState.DEAD, Budget::detection));
        recovery.awaitAgreement(Liveness.L3, Budget::agreement);
    }),
    /** A process leaves, and is then shut down. */
    LEAVE(1, recovery -> {
        Life leaver = recovery.one();
        if (recovery.leave(leaver)) {
            recovery.awaitGossip(Liveness.L5, life -> sees(life, leaver, NodeState.LEFT));
            recovery.await(new Gone(Liveness.L5, leaver.name(), NodeState.LEFT, Budget::agreement));
        }
    }),
    /** All processes but one are killed, and that one leaves; then all start again. */
    LAST_LEAVES(1, recovery -> {
        List<Life> all = recovery.running();
        Life last = recovery.one();
        for (Life life : all) {
            recovery.mayFail(life);
            if (life != last) {
                life.host().crash();
            }
        }
        if (recovery.random.nextBoolean()) {
            recovery.advance(recovery.budget().longestSuspicion());
        }
        if (recovery.leave(last)) {
            all.forEach(life -> restart(life, all.get(0).host()));
            recovery.awaitAgreement(Liveness.L14, Budget::merge);
        }
    }),
    /** A new host joins through any member. */
    JOIN(1, recovery -> {
        Life newcomer = recovery.startNewHost();
        recovery.awaitGossip(Liveness.L4, life -> sees(life, newcomer, NodeState.ALIVE));
        recovery.awaitAgreement(Liveness.L4, Budget::agreement);
    }),
    /** A process announces new metadata. */
    META(1, recovery -> {
        byte[] bytes = new byte[1 + recovery.random.nextInt(512)];
        recovery.random.nextBytes(bytes);
        Life changed = recovery.one();
        Bytes meta = changed.updateMeta(Bytes.of(bytes));
        recovery.awaitOf(
                changed,
                Liveness.L6,
                RecoveryPhase.TICK,
                "it has its new meta",
                () -> changed.node().localNode().meta().equals(meta));
        recovery.awaitGossip(Liveness.L6, life -> {
            Node known = life.node().node(changed.name());
            return known != null && known.meta().equals(meta);
        });
        recovery.awaitAgreement(Liveness.L6, Budget::agreement);
    }),
    /** The cluster is split in half, sometimes until the halves have forgotten each other. */
    PARTITION(1, recovery -> {
        List<Life> all = recovery.shuffled();
        List<Life> others = all.subList(all.size() / 2, all.size());
        List<Life> half = all.subList(0, all.size() / 2);
        all.forEach(recovery::mayFail);
        VirtualNetwork network = recovery.simulation.network();
        network.partition(addresses(half), addresses(others));
        Budget budget = recovery.budget();
        if (recovery.random.nextBoolean()) {
            Duration limit = budget.detection().plus(budget.forgetting());
            if (recovery.simulation.advanceUntil(() -> areStrangers(half, others), limit)) {
                recovery.count("halves that forgot each other");
            }
        } else {
            recovery.advance(part(budget.longestSuspicion(), 2 * recovery.random.nextDouble()));
        }
        network.heal();
        recovery.awaitLastingAgreement(Liveness.L7, Budget::merge);
    }),
    /** A process is killed and starts again, often before other nodes notice. */
    RESTART(1, recovery -> {
        Life victim = recovery.crashOne();
        double share = StrictMath.pow(recovery.random.nextDouble(), 3);
        recovery.advance(part(recovery.budget().longestSuspicion(), share));
        Life seed = recovery.one();
        recovery.count("restarted while " + state(seed, victim));
        restart(victim, seed.host());
        recovery.awaitLastingAgreement(Liveness.L8, Budget::agreement);
    }),
    /** A process is killed and starts again at another address, which is accepted when its old entry is removed. */
    MOVE(1, recovery -> {
        Life victim = recovery.crashOne();
        victim.host().move();
        restart(victim, recovery.one().host());
        recovery.awaitLastingAgreement(Liveness.L8, Budget::recovery);
    }),
    /** A new process is shut down without leaving: before, while or after it joins. */
    SHUTDOWN(1, recovery -> {
        Life newcomer = recovery.startNewHost();
        recovery.mayFail(newcomer);
        recovery.advance(part(RecoveryPhase.TICK, recovery.random.nextDouble()));
        if (newcomer.transport().openConnections() > 0) {
            recovery.count("shut down with a stream open");
        }
        if (recovery.shutDown(newcomer)) {
            recovery.awaitAgreement(Liveness.L3, Budget::detection);
        }
    }),
    /** A Serf agent outside the cluster sends a user event to one process. A node that joins afterwards does not get it. */
    EVENT(1, recovery -> recovery.simulation.hasSerf(), recovery -> {
        Life recipient = recovery.one();
        long time = Agent.announce(recovery.oneBut(recipient), recipient, recovery.running());
        Predicate<Life> isKnownTo = life -> life.serf().orElseThrow().remembersEvent(time);
        recovery.awaitGossip(Liveness.L10, isKnownTo);
        if (recovery.await(new News(Liveness.L10, isKnownTo, 1, Budget::agreement))) {
            Life newcomer = recovery.startNewHost();
            recovery.awaitAgreement(Liveness.L4, Budget::agreement);
            recovery.require(
                    newcomer.userEvents().isEmpty(),
                    Safety.S24,
                    "that a node which joins gets no earlier events",
                    newcomer + " got " + newcomer.userEvents());
        }
    }),
    /** A process is killed and starts again without seeds, so only its snapshot file leads it back. */
    RESUME(1, recovery -> recovery.running().stream().allMatch(Life::hasSnapshot), recovery -> {
        Life victim = recovery.crashOne();
        recovery.advance(part(recovery.budget().longestSuspicion(), recovery.random.nextDouble()));
        victim.host().start(victim.name(), List.of(), settings -> settings);
        recovery.awaitLastingAgreement(Liveness.L8, Budget::merge);
    }),
    /** A process suspects another for no reason. */
    ACCUSE(2, recovery -> {
        recovery.accuseOne();
        recovery.awaitAgreement(Liveness.L9, Budget::agreement);
    }),
    /** The same, while one packet in twenty is lost. */
    LOSS(2, recovery -> {
        // The accusation comes from outside, so it is not lost.
        Subscription loss = recovery.begin(new Loss(0.05, new Links(new Targets.Share(1), null)));
        recovery.accuseOne();
        recovery.advance(recovery.budget().longestSuspicion());
        loss.close();
        recovery.awaitAgreement(Liveness.L9, Budget::agreement);
    }),
    /** A process is paused at the moment when it suspects another for no reason. */
    FREEZE(2, recovery -> {
        Life frozen = recovery.one();
        Life accused = recovery.oneBut(frozen);
        recovery.mayFail(frozen);
        recovery.charge(Liveness.L16, observer -> observer == frozen);
        Subscription trap = recovery.simulation.listen(new SimulationListener() {
            private boolean paused;

            @Override
            public void event(Life observer, Kind kind, Node node) {
                if (observer == frozen && kind == Kind.SUSPECTED && !paused) {
                    paused = true;
                    frozen.loop().pause();
                }
            }
        });
        recovery.accuse(accused, frozen);
        recovery.advance(RecoveryPhase.TICK);
        trap.close();
        recovery.advance(pause(recovery.random));
        recovery.count("resumed while " + state(accused, frozen));
        frozen.loop().resume();
        // If both sides have forgotten each other, only an attempt to rejoin helps.
        recovery.awaitLastingAgreement(Liveness.L16, Budget::merge);
    }),
    /** All processes are killed and start again within ten seconds. */
    MASS_RESTART(1, recovery -> {
        List<Life> all = recovery.running();
        for (Life life : all) {
            recovery.mayFail(life);
            int delay = recovery.random.nextInt(5_000);
            int down = 1 + recovery.random.nextInt(5_000);
            recovery.simulation.after(
                    Duration.ofMillis(delay), () -> life.host().crash());
            recovery.simulation.after(
                    Duration.ofMillis(delay + down),
                    () -> restart(life, all.get(0).host()));
        }
        recovery.advance(Duration.ofSeconds(10));
        recovery.awaitLastingAgreement(Liveness.L14, Budget::merge);
    }),
    /** While applications throw, block and are slow, a process is killed, and another one is suspected. */
    DELEGATES(3, RecoveryPhase::hasApplications, recovery -> {
        Targets some = new Targets.Share(0.3);
        Subscription trouble = recovery.begin(
                new DelegateTrouble(DelegateTrouble.Kind.THROWS, some, Duration.ZERO),
                new DelegateTrouble(DelegateTrouble.Kind.BLOCKS, some, Duration.ZERO),
                new DelegateTrouble(DelegateTrouble.Kind.SLOW, some, Duration.ofMillis(700)));
        Life victim = recovery.crashOne();
        Life accused = recovery.one();
        recovery.accuse(accused, recovery.oneBut(accused));
        recovery.await(new Gone(Liveness.L1, victim.name(), NodeState.DEAD, Budget::detection));
        recovery.awaitAgreement(Liveness.L9, Budget::agreement);
        trouble.close();
        recovery.awaitApplications();
    }),
    /** All processes change their key one after another, while one announces new metadata and a new one joins. */
    KEYS(2, recovery -> RolloutDrills.haveKeys(recovery, 1), recovery -> {
        int nodes = recovery.running().size();
        // Long enough to declare nodes dead whose packets cannot be read.
        Duration phase = recovery.budget()
                .longestSuspicion()
                .plus(recovery.pauseForRestart().multipliedBy(2));
        Subscription watch = RolloutDrills.forbidFailures(recovery);
        Subscription rotation = recovery.begin(new KeyRotation(phase.dividedBy(nodes)));
        recovery.advance(phase.dividedBy(2));
        recovery.one().updateMeta(Bytes.of(new byte[] {(byte) nodes}));
        recovery.advance(phase);
        recovery.startNewHost();
        recovery.advance(phase.multipliedBy(2));
        rotation.close();
        RolloutDrills.requireOneKey(recovery);
        recovery.awaitAgreement(Liveness.L15, Budget::agreement);
        watch.close();
    }),
    /** All processes start to encrypt, in three rounds of restarts. */
    ENCRYPTION(2, recovery -> RolloutDrills.fit(recovery) && RolloutDrills.haveKeys(recovery, 0), recovery -> {
        RolloutDrills.run(recovery, RollOut.What.ENCRYPTION, 3, Budget::agreement);
        RolloutDrills.requireOneKey(recovery);
    }),
    /** All processes change their label: until the last one has, there are two clusters that know nothing of each other. */
    LABELS(2, RolloutDrills::fit, recovery -> {
        // The first nodes with the new label have found no others, and try less and less often.
        RolloutDrills.run(recovery, RollOut.What.LABEL, 1, Budget::merge);
    }),
    /** All processes change their version, in two rounds of restarts. */
    UPGRADE(2, RolloutDrills::fit, recovery -> RolloutDrills.run(recovery, RollOut.What.VERSION, 2, Budget::agreement)),
    /** A process is killed, and starts again as its own only seed before other nodes notice. It gets no earlier events. */
    LONE_SEED(1, StartupDrills::restartLoneSeed),
    /** A new process sends a user event before it has joined. A member that joined after an earlier event must not take it for old. */
    FIRST_EVENT(1, recovery -> recovery.simulation.hasSerf(), StartupDrills::sendEventAtTheStart);

    private final int otherNodes;

    @SuppressWarnings("ImmutableEnumChecker") // a function without state
    private final Predicate<RecoveryPhase> condition;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Consumer<RecoveryPhase> task;

    Drill(int otherNodes, Consumer<RecoveryPhase> task) {
        this(otherNodes, recovery -> true, task);
    }

    Drill(int otherNodes, Predicate<RecoveryPhase> condition, Consumer<RecoveryPhase> task) {
        this.otherNodes = otherNodes;
        this.condition = condition;
        this.task = task;
    }

    void run(RecoveryPhase recovery) {
        task.accept(recovery);
    }

    /** Whether it is possible with the running processes. */
    boolean fits(RecoveryPhase recovery) {
        return recovery.running().size() > otherNodes && condition.test(recovery);
    }

    private static boolean sees(Life observer, Life other, NodeState state) {
        Node known = observer.node().node(other.name());
        return known != null && known.state() == state;
    }

    /** From 10 ms to two minutes, with all orders of magnitude equally likely. */
    private static Duration pause(RandomGenerator random) {
        return Duration.ofMillis((long) StrictMath.pow(10, 1 + 4.08 * random.nextDouble()));
    }

    private static String state(Life observer, Life other) {
        Node known = observer.node().node(other.name());
        return known == null ? "unknown" : "seen as " + known.state();
    }

    private static void restart(Life life, Host seed) {
        life.host().start(life.name(), List.of(seed), settings -> settings);
    }

    private static Duration part(Duration whole, double share) {
        return Duration.ofMillis((long) (whole.toMillis() * share));
    }

    private static List<InetSocketAddress> addresses(List<Life> lives) {
        return lives.stream().map(life -> life.transport().localAddress()).toList();
    }

    private static boolean areStrangers(List<Life> some, List<Life> others) {
        return some.stream()
                .allMatch(one -> others.stream()
                        .allMatch(other -> one.node().node(other.name()) == null
                                && other.node().node(one.name()) == null));
    }
}
