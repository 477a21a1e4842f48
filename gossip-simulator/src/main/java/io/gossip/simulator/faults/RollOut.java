package io.gossip.simulator.faults;

import io.gossip.memberlist.DelegateVersions;
import io.gossip.memberlist.MemberlistConfigBuilder;
import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * All nodes get new settings: one after another leaves and starts again. Nodes that start later have the new settings, too. When the fault
 * ends, the remaining nodes crash and start again at once.
 *
 * @param what the settings that change
 * @param pause time between two nodes
 */
@Syntax("rollout encryption|label|version <pause>: a rolling restart turns encryption on, or changes the label or"
        + " the protocol version; it is repeated if the change takes several steps")
public record RollOut(What what, Duration pause) implements Fault {

    /** Plenty for a healthy node; others crash after this time. */
    private static final Duration LEAVING = Duration.ofSeconds(1);

    /** With Serf, a leave is announced twice, and the node keeps answering for a while. */
    private static final Duration LEAVING_WITH_SERF = Duration.ofSeconds(5);

    private static final int KEY_BYTES = 16;

    /** The versions of the application are 0 to this. */
    private static final int NEWEST = 7;

    /** The versions of the protocol are 1 to this. */
    private static final int PROTOCOLS = 5;

    /** The settings that change. */
    public enum What {
        /**
         * Encryption is introduced in three rounds, as an operator does it: install the key, encrypt outgoing messages, reject plain ones.
         * Nothing happens if the cluster is encrypted already.
         */
        ENCRYPTION,
        /** The label changes. Until the last node has the new one, there are two clusters. */
        LABEL,
        /** The versions of protocol and application change in two rounds: understand the new ones, then use them. */
        VERSION
    }

    /**
     * Checks the values.
     *
     * @param what the settings that change
     * @param pause zero or more
     */
    public RollOut {
        Checks.notNegative(pause);
    }

    /**
     * {@return the time from the turn of one node to that of the next, the restart included}
     *
     * @param simulation the cluster
     * @param pause time between two nodes
     */
    public static Duration turn(Simulation simulation, Duration pause) {
        return leaving(simulation).plus(pause);
    }

    private static Duration leaving(Simulation simulation) {
        return simulation.hasSerf() ? LEAVING_WITH_SERF : LEAVING;
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<UnaryOperator<MemberlistConfigBuilder>> changes = changes(random);
        if (what == What.ENCRYPTION && simulation.running().stream().anyMatch(RollOut::hasKeys)) {
            return () -> {};
        }
        Set<Host> away = new LinkedHashSet<>();
        Rounds rounds = new Rounds(
                simulation, simulation.running(), changes.size(), turn(simulation, pause), (running, life) -> {
                    if (life.isRunning()) {
                        away.add(life.host());
                        life.host().leave(leaving(simulation));
                    }
                    simulation.after(leaving(simulation), () -> {
                        if (!running.isOver() && away.remove(life.host())) {
                            if (life.isRunning()) {
                                life.host().crash();
                            }
                            Comeback.SAME.start(simulation, List.of(life.host()), random);
                        }
                    });
                });
        simulation.onStart(settings -> changes.get(rounds.current()).apply(settings));
        rounds.next();
        return () -> {
            if (!rounds.isOver()) {
                // Nodes that are leaving, and those whose turn has not come in the last round.
                Set<Host> stopped = new LinkedHashSet<>(away);
                rounds.stop().stream().filter(Life::isRunning).map(Life::host).forEach(stopped::add);
                stopped.stream().filter(host -> host.life().isPresent()).forEach(Host::crash);
                Comeback.SAME.start(simulation, List.copyOf(stopped), random);
            }
        };
    }

    private List<UnaryOperator<MemberlistConfigBuilder>> changes(RandomGenerator random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        int number = random.nextInt(1_000_000);
        return switch (what) {
            case ENCRYPTION ->
                List.of(
                        encryption(Bytes.of(key), false, false),
                        encryption(Bytes.of(key), false, true),
                        encryption(Bytes.of(key), true, true));
            case LABEL ->
                List.of(settings -> settings.framing(settings.build().framing().withLabel("release " + number)));
            case VERSION ->
                List.of(
                        settings -> settings.delegateVersions(new DelegateVersions(0, NEWEST, 0)),
                        settings -> settings.delegateVersions(new DelegateVersions(0, NEWEST, number % (NEWEST + 1)))
                                .protocolVersion(1 + number % PROTOCOLS));
        };
    }

    private static boolean hasKeys(Life life) {
        return !life.config().framing().keyring().isEmpty();
    }

    private static UnaryOperator<MemberlistConfigBuilder> encryption(Bytes key, boolean incoming, boolean outgoing) {
        return settings -> {
            FramingConfig framing = settings.build().framing();
            return settings.framing(
                    framing.withKeyring(Keyring.of(List.of(), key)).withVerification(incoming, outgoing));
        };
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
