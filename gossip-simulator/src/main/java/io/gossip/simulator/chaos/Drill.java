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
    CRASH(1, calm -> {
        Life victim = calm.crashOne();
        calm.await(new Gone(Liveness.L1, victim.name(), NodeState.DEAD, Budget::detection));
        calm.awaitAgreement(Liveness.L3, Budget::agreement);
    }),
    /** A process leaves, and is then shut down. */
    LEAVE(1, calm -> {
        Life leaver = calm.one();
        if (calm.leave(leaver)) {
            calm.awaitGossip(Liveness.L5, life -> sees(life, leaver, NodeState.LEFT));
            calm.await(new Gone(Liveness.L5, leaver.name(), NodeState.LEFT, Budget::agreement));
        }
    }),
    /** All processes but one are killed, and that one leaves; then all start again. */
    LAST_LEAVES(1, calm -> {
        List<Life> all = calm.running();
        Life last = calm.one();
        for (Life life : all) {
            calm.mayFail(life);
            if (life != last) {
                life.host().crash();
            }
        }
        if (calm.random.nextBoolean()) {
            calm.advance(calm.budget().longestSuspicion());
        }
        if (calm.leave(last)) {
            all.forEach(life -> restart(life, all.get(0).host()));
            calm.awaitAgreement(Liveness.L14, Budget::merge);
        }
    }),
    /** A new host joins through any member. */
    JOIN(1, calm -> {
        Life newcomer = calm.startNewHost();
        calm.awaitGossip(Liveness.L4, life -> sees(life, newcomer, NodeState.ALIVE));
        calm.awaitAgreement(Liveness.L4, Budget::agreement);
    }),
    /** A process announces new metadata. */
    META(1, calm -> {
        byte[] bytes = new byte[1 + calm.random.nextInt(512)];
        calm.random.nextBytes(bytes);
        Life changed = calm.one();
        Bytes meta = changed.updateMeta(Bytes.of(bytes));
        calm.awaitOf(
                changed,
                Liveness.L6,
                Calm.TICK,
                "it has its new meta",
                () -> changed.node().localNode().meta().equals(meta));
        calm.awaitGossip(Liveness.L6, life -> {
            Node known = life.node().node(changed.name());
            return known != null && known.meta().equals(meta);
        });
        calm.awaitAgreement(Liveness.L6, Budget::agreement);
    }),
    /** The cluster is split in half, sometimes until the halves have forgotten each other. */
    PARTITION(1, calm -> {
        List<Life> all = calm.shuffled();
        List<Life> others = all.subList(all.size() / 2, all.size());
        List<Life> half = all.subList(0, all.size() / 2);
        all.forEach(calm::mayFail);
        VirtualNetwork network = calm.simulation.network();
        network.partition(addresses(half), addresses(others));
        Budget budget = calm.budget();
        if (calm.random.nextBoolean()) {
            Duration limit = budget.detection().plus(budget.forgetting());
            if (calm.simulation.advanceUntil(() -> areStrangers(half, others), limit)) {
                calm.count("halves that forgot each other");
            }
        } else {
            calm.advance(part(budget.longestSuspicion(), 2 * calm.random.nextDouble()));
        }
        network.heal();
        calm.awaitLastingAgreement(Liveness.L7, Budget::merge);
    }),
    /** A process is killed and starts again, often before other nodes notice. */
    RESTART(1, calm -> {
        Life victim = calm.crashOne();
        double share = StrictMath.pow(calm.random.nextDouble(), 3);
        calm.advance(part(calm.budget().longestSuspicion(), share));
        Life seed = calm.one();
        calm.count("restarted while " + state(seed, victim));
        restart(victim, seed.host());
        calm.awaitLastingAgreement(Liveness.L8, Budget::agreement);
    }),
    /** A process is killed and starts again at another address, which is accepted when its old entry is removed. */
    MOVE(1, calm -> {
        Life victim = calm.crashOne();
        victim.host().move();
        restart(victim, calm.one().host());
        calm.awaitLastingAgreement(Liveness.L8, Budget::recovery);
    }),
    /** A new process is shut down without leaving: before, while or after it joins. */
    SHUTDOWN(1, calm -> {
        Life newcomer = calm.startNewHost();
        calm.mayFail(newcomer);
        calm.advance(part(Calm.TICK, calm.random.nextDouble()));
        if (newcomer.transport().openConnections() > 0) {
            calm.count("shut down with a stream open");
        }
        if (calm.shutDown(newcomer)) {
            calm.awaitAgreement(Liveness.L3, Budget::detection);
        }
    }),
    /** A Serf agent outside the cluster sends a user event to one process. A node that joins afterwards does not get it. */
    EVENT(1, calm -> calm.simulation.hasSerf(), calm -> {
        Life recipient = calm.one();
        long time = Agent.announce(calm.oneBut(recipient), recipient, calm.running());
        Predicate<Life> isKnownTo = life -> life.serf().orElseThrow().remembersEvent(time);
        calm.awaitGossip(Liveness.L10, isKnownTo);
        if (calm.await(new News(Liveness.L10, isKnownTo, 1, Budget::agreement))) {
            Life newcomer = calm.startNewHost();
            calm.awaitAgreement(Liveness.L4, Budget::agreement);
            calm.require(
                    newcomer.userEvents().isEmpty(),
                    Safety.S24,
                    "that a node which joins gets no earlier events",
                    newcomer + " got " + newcomer.userEvents());
        }
    }),
    /** A process is killed and starts again without seeds, so only its snapshot file leads it back. */
    RESUME(1, calm -> calm.running().stream().allMatch(Life::hasSnapshot), calm -> {
        Life victim = calm.crashOne();
        calm.advance(part(calm.budget().longestSuspicion(), calm.random.nextDouble()));
        victim.host().start(victim.name(), List.of(), settings -> settings);
        calm.awaitLastingAgreement(Liveness.L8, Budget::merge);
    }),
    /** A process suspects another for no reason. */
    ACCUSE(2, calm -> {
        calm.accuseOne();
        calm.awaitAgreement(Liveness.L9, Budget::agreement);
    }),
    /** The same, while one packet in twenty is lost. */
    LOSS(2, calm -> {
        // The accusation comes from outside, so it is not lost.
        Subscription loss = calm.begin(new Loss(0.05, new Links(new Targets.Share(1), null)));
        calm.accuseOne();
        calm.advance(calm.budget().longestSuspicion());
        loss.close();
        calm.awaitAgreement(Liveness.L9, Budget::agreement);
    }),
    /** A process is paused at the moment when it suspects another for no reason. */
    FREEZE(2, calm -> {
        Life frozen = calm.one();
        Life accused = calm.oneBut(frozen);
        calm.mayFail(frozen);
        calm.charge(Liveness.L16, observer -> observer == frozen);
        Subscription trap = calm.simulation.listen(new SimulationListener() {
            private boolean paused;

            @Override
            public void event(Life observer, Kind kind, Node node) {
                if (observer == frozen && kind == Kind.SUSPECTED && !paused) {
                    paused = true;
                    frozen.loop().pause();
                }
            }
        });
        calm.accuse(accused, frozen);
        calm.advance(Calm.TICK);
        trap.close();
        calm.advance(pause(calm.random));
        calm.count("resumed while " + state(accused, frozen));
        frozen.loop().resume();
        // If both sides have forgotten each other, only an attempt to rejoin helps.
        calm.awaitLastingAgreement(Liveness.L16, Budget::merge);
    }),
    /** All processes are killed and start again within ten seconds. */
    MASS_RESTART(1, calm -> {
        List<Life> all = calm.running();
        for (Life life : all) {
            calm.mayFail(life);
            int delay = calm.random.nextInt(5_000);
            int down = 1 + calm.random.nextInt(5_000);
            calm.simulation.after(Duration.ofMillis(delay), () -> life.host().crash());
            calm.simulation.after(
                    Duration.ofMillis(delay + down),
                    () -> restart(life, all.get(0).host()));
        }
        calm.advance(Duration.ofSeconds(10));
        calm.awaitLastingAgreement(Liveness.L14, Budget::merge);
    }),
    /** While applications throw, block and are slow, a process is killed, and another one is suspected. */
    DELEGATES(3, Calm::hasApplications, calm -> {
        Targets some = new Targets.Share(0.3);
        Subscription trouble = calm.begin(
                new DelegateTrouble(DelegateTrouble.Kind.THROWS, some, Duration.ZERO),
                new DelegateTrouble(DelegateTrouble.Kind.BLOCKS, some, Duration.ZERO),
                new DelegateTrouble(DelegateTrouble.Kind.SLOW, some, Duration.ofMillis(700)));
        Life victim = calm.crashOne();
        Life accused = calm.one();
        calm.accuse(accused, calm.oneBut(accused));
        calm.await(new Gone(Liveness.L1, victim.name(), NodeState.DEAD, Budget::detection));
        calm.awaitAgreement(Liveness.L9, Budget::agreement);
        trouble.close();
        calm.awaitApplications();
    }),
    /** All processes change their key one after another, while one announces new metadata and a new one joins. */
    KEYS(2, calm -> RollOuts.haveKeys(calm, 1), calm -> {
        int nodes = calm.running().size();
        // Long enough to declare nodes dead whose packets cannot be read.
        Duration phase =
                calm.budget().longestSuspicion().plus(calm.pauseForRestart().multipliedBy(2));
        Subscription watch = RollOuts.forbidFailures(calm);
        Subscription rotation = calm.begin(new KeyRotation(phase.dividedBy(nodes)));
        calm.advance(phase.dividedBy(2));
        calm.one().updateMeta(Bytes.of(new byte[] {(byte) nodes}));
        calm.advance(phase);
        calm.startNewHost();
        calm.advance(phase.multipliedBy(2));
        rotation.close();
        RollOuts.requireOneKey(calm);
        calm.awaitAgreement(Liveness.L15, Budget::agreement);
        watch.close();
    }),
    /** All processes start to encrypt, in three rounds of restarts. */
    ENCRYPTION(2, calm -> RollOuts.fit(calm) && RollOuts.haveKeys(calm, 0), calm -> {
        RollOuts.run(calm, RollOut.What.ENCRYPTION, 3, Budget::agreement);
        RollOuts.requireOneKey(calm);
    }),
    /** All processes change their label: until the last one has, there are two clusters that know nothing of each other. */
    LABELS(2, RollOuts::fit, calm -> {
        // The first nodes with the new label have found no others, and try less and less often.
        RollOuts.run(calm, RollOut.What.LABEL, 1, Budget::merge);
    }),
    /** All processes change their version, in two rounds of restarts. */
    UPGRADE(2, RollOuts::fit, calm -> RollOuts.run(calm, RollOut.What.VERSION, 2, Budget::agreement)),
    /** A process is killed, and starts again as its own only seed before other nodes notice. It gets no earlier events. */
    LONE_SEED(1, FirstSeconds::restartLoneSeed),
    /** A new process sends a user event before it has joined. A member that joined after an earlier event must not take it for old. */
    FIRST_EVENT(1, calm -> calm.simulation.hasSerf(), FirstSeconds::sendEventAtTheStart);

    private final int otherNodes;

    @SuppressWarnings("ImmutableEnumChecker") // a function without state
    private final Predicate<Calm> condition;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Consumer<Calm> task;

    Drill(int otherNodes, Consumer<Calm> task) {
        this(otherNodes, calm -> true, task);
    }

    Drill(int otherNodes, Predicate<Calm> condition, Consumer<Calm> task) {
        this.otherNodes = otherNodes;
        this.condition = condition;
        this.task = task;
    }

    void run(Calm calm) {
        task.accept(calm);
    }

    /** Whether it is possible with the running processes. */
    boolean fits(Calm calm) {
        return calm.running().size() > otherNodes && condition.test(calm);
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
