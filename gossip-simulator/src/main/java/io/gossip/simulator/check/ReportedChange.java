package io.gossip.simulator.check;

import io.gossip.memberlist.Node;
import io.gossip.simulator.SimulationListener.Kind;
import io.gossip.simulator.check.NameHistory.Announced;
import org.jspecify.annotations.Nullable;

/** A change of a member, as a process reports it: what the process knew before, null if nothing, and what it knows now. */
record ReportedChange(
        ObservedNode process, Kind kind, @Nullable Belief before, Node after) {

    boolean aboutItself() {
        return after.name().equals(process.name());
    }

    /** Whether the name of a member that is gone now belongs to another address; its incarnations start again. */
    boolean isTakeOver() {
        return before != null && !before.isMember() && !before.node().address().equals(after.address());
    }

    /** Whether the member is the same as before; other nodes may have reported it meanwhile. */
    boolean changesNothing() {
        return before != null && areEqual(before.node(), after);
    }

    static boolean areEqual(Node one, Node other) {
        return one.state() == other.state()
                && one.incarnation() == other.incarnation()
                && Announced.of(one).equals(Announced.of(other));
    }

    @Override
    public String toString() {
        return Belief.show(after) + " after " + (before == null ? "nothing" : before);
    }
}
