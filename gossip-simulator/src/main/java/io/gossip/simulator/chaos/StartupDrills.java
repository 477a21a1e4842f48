package io.gossip.simulator.chaos;

import static io.gossip.simulator.check.Liveness.L17;
import static io.gossip.simulator.check.Liveness.L18;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.check.Budget;
import io.gossip.simulator.check.Liveness;
import io.gossip.simulator.check.News;
import io.gossip.simulator.check.Safety;
import io.gossip.simulator.check.Silence;
import io.gossip.virtual.VirtualNetwork.Packet;
import io.gossip.wire.Bytes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The {@link Drill}s about a process that has just started: L17 and L18. */
final class StartupDrills {

    private static final Duration AT_ONCE = Duration.ofSeconds(2);

    private StartupDrills() {}

    static void restartLoneSeed(RecoveryPhase recovery) {
        boolean hasSerf = recovery.simulation.hasSerf();
        if (hasSerf) {
            Life recipient = recovery.one();
            long time = Agent.announce(recovery.oneBut(recipient), recipient, recovery.running());
            recovery.await(new News(
                    Liveness.L10, life -> life.serf().orElseThrow().remembersEvent(time), 1, Budget::agreement));
        }
        // News that is still gossiped would introduce members and events to the new process.
        if (!recovery.awaitAgreement(Liveness.L3, Budget::agreement) || !recovery.await(new Silence())) {
            return;
        }
        Life victim = recovery.crashOne();
        recovery.advance(victim.config()
                .probing()
                .interval()
                .multipliedBy(recovery.random.nextInt(200))
                .dividedBy(100));
        Life seed = victim.host().start(victim.name(), List.of(victim.host()), settings -> settings);
        BooleanSupplier knowsAll =
                () -> recovery.running().stream().allMatch(life -> seed.node().node(life.name()) != null);
        if (awaitProbe(recovery, seed)) {
            recovery.awaitOf(seed, L17, AT_ONCE, "it knows all members", knowsAll);
        }
        recovery.awaitLastingAgreement(Liveness.L8, Budget::merge);
        // With a snapshot it asks for the events that it has missed.
        recovery.require(
                seed.hasSnapshot() || seed.userEvents().isEmpty(),
                Safety.S24,
                "that a restarted node gets no earlier events",
                seed + " got " + seed.userEvents());
    }

    /** Whether a member probes the process; none does if it has been declared dead first. */
    private static boolean awaitProbe(RecoveryPhase recovery, Life life) {
        boolean[] probed = new boolean[1];
        Subscription watch = recovery.simulation.listen(new SimulationListener() {
            @Override
            public void packetReceived(Packet packet) {
                probed[0] |= packet.to().equals(life.transport().localAddress()) && recovery.isPing(packet);
            }
        });
        recovery.simulation.advanceUntil(
                () -> probed[0], life.config().streams().pushPullInterval());
        watch.close();
        return probed[0];
    }

    static void sendEventAtTheStart(RecoveryPhase recovery) {
        Bytes payload = Bytes.of(ByteBuffer.allocate(Long.BYTES)
                .putLong(recovery.random.nextLong())
                .array());
        recovery.startNewHost().sendEvent(payload);
        recovery.await(new News(
                L18,
                life -> life.userEvents().stream()
                        .anyMatch(event -> event.payload().equals(payload)),
                1,
                Budget::agreement));
        recovery.awaitAgreement(Liveness.L4, Budget::agreement);
    }
}
