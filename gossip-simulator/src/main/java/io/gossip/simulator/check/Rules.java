package io.gossip.simulator.check;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.virtual.VirtualNetwork.Packet;

/**
 * The safety rules of one theme. Each instance watches one process, and each violation names its rule: search this package for
 * {@code S10} to find the code that checks S10.
 *
 * <p>In each step of the process, {@link #changed} and {@link #sent} are called as the engine works, and {@link #stepped} at the end.
 */
abstract class Rules {

    final ObservedNode process;
    private final Checker checker;

    Rules(ObservedNode process, Checker checker) {
        this.process = process;
        this.checker = checker;
    }

    /** The process reports a change; {@link ObservedNode#beliefs} still has the state before it. */
    void changed(ReportedChange change) {}

    /** The process has removed a member from its table. */
    void forgotten(Belief last) {}

    /** The process has sent a packet. */
    void sent(ObservedPacket packet) {}

    /** The process has sent a whole request or response over a stream. */
    void streamSent(Packet piece) {}

    /** The process has handled one event. */
    void stepped(Step step) {}

    /** Reports what the process did instead, as a clause that follows "but". */
    final void violated(Safety rule, String seen) {
        checker.report(rule.name(), process.toString(), "that " + rule.meaning(), seen);
    }

    /** Reports that something has not happened in time. */
    final void violated(Liveness rule, String seen) {
        checker.report(rule.name(), process.toString(), "that " + rule.meaning(), seen);
    }

    /** Counts what a rule allows, because a case that never occurs is not tested. */
    final void count(String what) {
        checker.count(what);
    }

    final History history() {
        return checker.history();
    }

    final MemberlistConfig config() {
        return process.life().config();
    }
}
