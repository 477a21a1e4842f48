package io.gossip.simulator.check;

import io.gossip.memberlist.Inspection;
import io.gossip.memberlist.Inspection.OpenProbe;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One event that a process has handled: its internal state before and now, the packets it read, usually one at most, the changes it
 * reported, and whether the engine dropped some of the input, so that it need not act on it.
 */
record Step(
        Inspection before,
        Inspection after,
        List<ObservedPacket> received,
        List<ReportedChange> changes,
        boolean droppedInput) {

    /** Whether it reported a change of this node. */
    boolean changed(String name) {
        return changes.stream().anyMatch(change -> change.after().name().equals(name));
    }

    /** The regular probe that began in this step, or null. */
    @Nullable
    OpenProbe startedProbe() {
        OpenProbe probe = after.probe();
        OpenProbe earlier = before.probe();
        return probe != null && earlier != null && earlier.sequence() == probe.sequence() ? null : probe;
    }

    /** Whether the process read packets, and could not read anything in them. */
    boolean onlyUnreadableInput() {
        return !received.isEmpty()
                && received.stream()
                        .allMatch(packet ->
                                packet.rejected() > 0 && packet.messages().isEmpty());
    }
}
