package io.gossip.simulator.chaos;

import static io.gossip.simulator.check.Liveness.L15;

import io.gossip.memberlist.Node;
import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.check.Budget;
import io.gossip.simulator.faults.RollOut;
import io.gossip.wire.Bytes;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What the {@link Drill}s for keys, encryption, labels and versions share: L15. */
final class RolloutDrills {

    /** One host after another takes many minutes in a large cluster, and finds nothing that a small one would not. */
    private static final int MAX_NODES = 24;

    private RolloutDrills() {}

    static boolean fit(RecoveryPhase recovery) {
        return recovery.running().size() <= MAX_NODES;
    }

    static boolean haveKeys(RecoveryPhase recovery, int count) {
        return recovery.running().stream().allMatch(life -> keys(life).size() == count);
    }

    static void requireOneKey(RecoveryPhase recovery) {
        Set<List<Bytes>> keyrings =
                recovery.running().stream().map(RolloutDrills::keys).collect(Collectors.toSet());
        recovery.require(
                haveKeys(recovery, 1) && keyrings.size() == 1,
                L15,
                "the same key on all nodes",
                "there are " + keyrings.size() + " different keyrings");
    }

    private static List<Bytes> keys(Life life) {
        return life.config().framing().keyring().keys();
    }

    /** No node is declared dead, and nodes with the same label are members of one cluster, even if other settings differ. */
    static void run(RecoveryPhase recovery, RollOut.What what, int rounds, Function<Budget, Duration> within) {
        Duration turn = RollOut.turn(recovery.simulation, recovery.pauseForRestart());
        int nodes = recovery.running().size();
        String label = label(recovery.running().get(0));
        Subscription watch = forbidFailures(recovery);
        Subscription rollOut = recovery.begin(new RollOut(what, recovery.pauseForRestart()));
        recovery.advance(turn.minus(RecoveryPhase.TICK));
        for (int i = 0; i < rounds; i++) {
            round(recovery, label, nodes, turn);
            recovery.advance(turn);
        }
        rollOut.close();
        recovery.awaitAgreement(L15, within);
        watch.close();
    }

    /**
     * Before each restart but the first, most nodes with a label know exactly each other: all but those that gossip has missed, which wait
     * for a push/pull. At least once, all do.
     */
    private static void round(RecoveryPhase recovery, String label, int nodes, Duration turn) {
        boolean complete = false;
        for (int i = 1; i < nodes; i++) {
            List<Life> members = recovery.running().stream()
                    .filter(life -> label(life).equals(label))
                    .toList();
            Set<String> names = members.stream().map(Life::name).collect(Collectors.toSet());
            long wrong = members.stream()
                    .filter(life -> !names(life.node().members()).equals(names))
                    .count();
            recovery.require(
                    2 * wrong <= members.size(),
                    L15,
                    "most nodes with label '" + label + "' to know exactly each other",
                    wrong + " of " + members.size() + " do not");
            complete |= wrong == 0 && members.size() > 1;
            recovery.advance(turn);
        }
        recovery.require(
                complete,
                L15,
                "all nodes with label '" + label + "' to know exactly each other once",
                "they never did");
    }

    private static Set<String> names(List<Node> members) {
        return members.stream().map(Node::name).collect(Collectors.toSet());
    }

    /** Until the subscription is closed, no node may be declared dead, and none may accept one with another label. */
    static Subscription forbidFailures(RecoveryPhase recovery) {
        return recovery.simulation.listen(new SimulationListener() {
            @Override
            public void event(Life observer, Kind kind, Node node) {
                if (kind == Kind.LEFT && node.state() == NodeState.DEAD) {
                    recovery.report(L15, observer.toString(), "that " + L15.meaning(), "it declares " + node + " dead");
                }
                Predicate<Life> isOther =
                        life -> life.name().equals(node.name()) && !label(life).equals(label(observer));
                if (kind == Kind.JOINED && recovery.running().stream().anyMatch(isOther)) {
                    String expected = "only members with its label '" + label(observer) + "'";
                    recovery.report(L15, observer.toString(), expected, "it accepts " + node);
                }
            }
        });
    }

    private static String label(Life life) {
        return life.config().framing().label();
    }
}
