package io.gossip.simulator.chaos;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Node;
import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.check.Agreement;
import io.gossip.simulator.check.ApplicationsKnow;
import io.gossip.simulator.check.Budget;
import io.gossip.simulator.check.Checker;
import io.gossip.simulator.check.Coverage;
import io.gossip.simulator.check.Deadline;
import io.gossip.simulator.check.Liveness;
import io.gossip.simulator.check.News;
import io.gossip.simulator.check.NoFalseDeaths;
import io.gossip.simulator.check.SerfAgrees;
import io.gossip.simulator.check.Silence;
import io.gossip.simulator.faults.Fault;
import io.gossip.transport.Transport;
import io.gossip.virtual.VirtualNetwork.Packet;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Message;
import io.gossip.wire.PacketFraming;
import io.gossip.wire.WireOutput;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The time after the faults: the cluster must recover in time, then be quiet without news, and pass the {@link Drill}s, which use the
 * methods below. After the first violation, nothing more is checked.
 */
final class RecoveryPhase {

    /** Longer than a packet takes, and shorter than all intervals of the protocol. */
    static final Duration TICK = Duration.ofMillis(10);

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    /** Length of the quiet time in probe intervals. */
    private static final int QUIET_PROBES = 10;

    final Simulation simulation;
    final RandomGenerator random;
    private final Checker checker;
    private final MemberlistConfig config;
    private final NoFalseDeaths accuracy;

    RecoveryPhase(Simulation simulation, Checker checker, MemberlistConfig config) {
        this.simulation = simulation;
        this.checker = checker;
        this.config = config;
        this.random = simulation.chance().stream("calm");
        this.accuracy =
                new NoFalseDeaths(simulation, checker, simulation.elapsed().plus(budget().accuracy()));
        simulation.listen(accuracy);
    }

    void run(List<Drill> drills) {
        if (!recovers() || !isQuiet()) {
            return;
        }
        for (Drill drill : drills) {
            if (isGood() && drill.fits(this)) {
                count("drill " + drill);
                drill.run(this);
                accuracy.chargeNobody();
            }
        }
        if (isGood()) {
            count("met L2 NoFalseDeaths");
        }
    }

    private boolean recovers() {
        Duration echoes = simulation.elapsed().plus(simulation.network().underWay());
        reunite();
        boolean recovered = awaitAgreement(Liveness.L3, Budget::recovery)
                && (!hasApplications() || awaitApplications())
                && (!simulation.hasSerf()
                        || await(new SerfAgrees(
                                ChaosSettings.serf(config).reapInterval().multipliedBy(2))));
        if (!recovered) {
            return false;
        }
        // Packets that were delayed for minutes arrive only now, and are news.
        if (echoes.compareTo(simulation.elapsed()) > 0) {
            advance(echoes.minus(simulation.elapsed()));
        }
        // Probes that began during the faults end only now.
        advance(longestProbe());
        boolean settled = awaitAgreement(Liveness.L3, Budget::agreement) && await(new Silence());
        // All nodes are alive for all others, and no packets are under way, so from now on there is no reason for a
        // death.
        accuracy.sinceNow();
        return settled;
    }

    /** Each node sends one ping and receives one ack in each interval, and sends nothing else. */
    private boolean isQuiet() {
        Duration time = config.probing().interval().multipliedBy(QUIET_PROBES);
        int nodes = running().size();
        Coverage packets = new Coverage();
        Subscription counting = simulation.listen(new SimulationListener() {
            @Override
            public void packetSent(Packet packet) {
                packets.count(checker.describe(packet));
            }
        });
        advance(time);
        counting.close();
        long expected = nodes < 2 ? 0 : 2L * nodes * QUIET_PROBES;
        long probes = packets.of("Ping") + packets.of("Ack");
        boolean quiet = Math.abs(probes - expected) <= 2L * nodes
                && Set.of("Ping", "Ack").containsAll(packets.counts().keySet());
        require(
                quiet,
                Liveness.L12,
                expected + " pings and acks within " + time + ", give or take " + 2 * nodes + ", and nothing else",
                "these packets were sent: " + packets.counts());
        if (quiet) {
            count("met L12 quiet");
        }
        return quiet;
    }

    /** If no part of a split cluster knows the address of another one, for example because all seeds have moved, an operator must help. */
    private void reunite() {
        Set<Life> reached = new HashSet<>();
        for (Life life : running()) {
            if (!reached.isEmpty() && !reached.contains(life)) {
                count("help of an operator");
                life.join(List.of(running().get(0).host()));
            }
            reach(life, reached);
        }
    }

    private void reach(Life from, Set<Life> reached) {
        if (reached.add(from)) {
            for (Life other : running()) {
                if (!reached.contains(other) && (knows(from, other) || knows(other, from))) {
                    reach(other, reached);
                }
            }
        }
    }

    private static boolean knows(Life one, Life other) {
        Node known = one.node().node(other.name());
        InetSocketAddress address = other.transport().localAddress();
        return (known != null && known.address().socketAddress().equals(address))
                || one.config().rejoin().seeds().contains(address.getAddress().getHostAddress());
    }

    List<Life> running() {
        return simulation.running();
    }

    boolean hasApplications() {
        return running().stream().allMatch(life -> life.application().isPresent());
    }

    Budget budget() {
        return new Budget(config, running().size());
    }

    /** Enough for a process that starts to find all others, and for them to know it. */
    Duration pauseForRestart() {
        return config.probing().interval().multipliedBy(5);
    }

    private Duration longestProbe() {
        return config.probing().interval().multipliedBy(config.probing().awarenessMaxMultiplier());
    }

    /** A random process. */
    Life one() {
        return oneOf(running());
    }

    /** A random process other than this. */
    Life oneBut(Life excluded) {
        return oneOf(running().stream().filter(life -> life != excluded).toList());
    }

    private Life oneOf(List<Life> lives) {
        return lives.get(random.nextInt(lives.size()));
    }

    /** All processes in random order. */
    List<Life> shuffled() {
        List<Life> all = new ArrayList<>(running());
        for (int last = all.size() - 1; last > 0; last--) {
            Collections.swap(all, random.nextInt(last + 1), last);
        }
        return all;
    }

    void advance(Duration duration) {
        simulation.advance(duration);
    }

    boolean isPing(Packet packet) {
        return List.of(checker.describe(packet).split("\\+", -1)).contains("Ping");
    }

    void count(String what) {
        checker.coverage().count(what);
    }

    /** Begins faults that must have no consequences; the subscription ends them. */
    Subscription begin(Fault... faults) {
        List<Subscription> begun = new ArrayList<>();
        for (Fault fault : faults) {
            begun.add(simulation.begin(fault, random));
        }
        return () -> begun.forEach(Subscription::close);
    }

    Life startNewHost() {
        return simulation.addHost().start(one().host());
    }

    Life crashOne() {
        Life victim = one();
        mayFail(victim);
        victim.host().crash();
        return victim;
    }

    /** Lets a process leave and then shuts it down: L5 and L13. */
    boolean leave(Life leaver) {
        boolean[] done = new boolean[1];
        leaver.leave(LEAVE_TIMEOUT, () -> done[0] = true);
        return awaitOf(leaver, Liveness.L5, LEAVE_TIMEOUT.plus(TICK), "its leave ends", () -> done[0])
                && shutDown(leaver);
    }

    boolean shutDown(Life life) {
        Host host = life.host();
        InetSocketAddress address = life.transport().localAddress();
        host.shutdown();
        BooleanSupplier released = () -> host.life().isEmpty()
                && life.transport().openConnections() == 0
                && !simulation.network().isBound(address);
        Duration timeout = life.config().streams().timeout();
        return awaitOf(life, Liveness.L13, SHUTDOWN_TIMEOUT, "it releases its address and streams", released)
                && awaitOf(
                        life,
                        Liveness.L13,
                        timeout,
                        "it has no timers left",
                        () -> life.loop().waitingTimers() == 0);
    }

    /** Accuses a random process, which must refute before the suspicion ends. */
    void accuseOne() {
        Life accused = one();
        long before = accused.node().localNode().incarnation();
        accuse(accused, oneBut(accused));
        awaitOf(
                accused,
                Liveness.L9,
                budget().shortestSuspicion(),
                "it refutes in time",
                () -> accused.node().localNode().incarnation() > before);
    }

    /** Sends a process a suspicion from outside the cluster, in the name of a third one. */
    void accuse(Life accused, Life recipient) {
        Life accuser = oneBut(accused);
        FramingConfig layers = recipient.config().framing();
        PacketFraming framing = new PacketFraming(
                layers, layers.codec().create(layers.limits()), simulation.chance().stream("stranger"));
        WireOutput message = new WireOutput(0);
        Message.Suspect suspicion =
                new Message.Suspect(accused.node().localNode().incarnation(), accused.name(), accuser.name());
        layers.codec().create(layers.limits()).encodePacket(suspicion, message);
        VirtualTransport stranger = simulation.network().bind("192.0.2.1", Host.PORT);
        stranger.send(
                recipient.transport().localAddress(),
                framing.seal(message.view(), false),
                new Transport.SendListener() {
                    @Override
                    public void sent() {}

                    @Override
                    public void failed(Throwable cause) {}
                });
        stranger.close(() -> {});
    }

    /** Allows that a process is declared dead during this drill. */
    void mayFail(Life life) {
        accuracy.excuse(life.name());
    }

    /** Counts false deaths that these processes report during this drill as violations of its rule. */
    void charge(Liveness rule, Predicate<Life> observers) {
        accuracy.charge(rule, observers);
    }

    private boolean isGood() {
        return checker.violations().isEmpty();
    }

    void report(Enum<?> rule, String who, String expected, String seen) {
        checker.report(rule.name(), who, expected, seen);
    }

    void require(boolean met, Enum<?> rule, String expected, String seen) {
        if (!met && isGood()) {
            report(rule, "the cluster", expected, seen);
        }
    }

    boolean await(Deadline deadline) {
        return isGood() && deadline.await(simulation, checker, budget());
    }

    boolean awaitAgreement(Liveness rule, Function<Budget, Duration> within) {
        return await(new Agreement(rule, within));
    }

    /** Waits until all nodes agree, after which none may be declared dead, even if there was a reason before. */
    void awaitLastingAgreement(Liveness rule, Function<Budget, Duration> within) {
        if (awaitAgreement(rule, within)) {
            accuracy.excuseNobody();
            accuracy.charge(rule, observer -> true);
            advance(budget().longestSuspicion().plus(longestProbe()));
            if (isGood()) {
                count("met " + rule + " stays so");
            }
        }
    }

    /** Waits until the applications know what their nodes know. */
    boolean awaitApplications() {
        Duration busy = running().stream()
                .flatMap(life -> life.application().stream())
                .map(application -> application.dispatcher().busyFor())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return await(new ApplicationsKnow(busy));
    }

    /** Waits until gossip alone has brought news to half of the nodes, and counts the others: over many runs, almost none may be late. */
    void awaitGossip(Liveness rule, Predicate<Life> isKnownTo) {
        Duration end = simulation.elapsed().plus(budget().spreading());
        if (await(new News(rule, isKnownTo, 0.5, Budget::spreading))) {
            simulation.advanceUntil(() -> running().stream().allMatch(isKnownTo), end.minus(simulation.elapsed()));
            long informed = running().stream().filter(isKnownTo).count();
            checker.coverage().add("news received by gossip", informed);
            checker.coverage().add("news received later", running().size() - informed);
        }
    }

    /** Waits for something that a single process must do. */
    boolean awaitOf(Life life, Liveness rule, Duration limit, String what, BooleanSupplier condition) {
        if (!isGood()) {
            return false;
        }
        boolean met = simulation.advanceUntil(condition, limit);
        if (met) {
            count("met " + rule + " " + what);
        } else {
            report(rule, life.toString(), "that " + what + " within " + limit, "it does not");
        }
        return met;
    }
}
