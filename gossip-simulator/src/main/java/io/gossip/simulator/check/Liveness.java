package io.gossip.simulator.check;

import java.util.Optional;

/** What must happen within a deadline once the faults are over, and in which part of a run this is checked. */
public enum Liveness {
    /** Completeness. */
    L1("a crashed node is dead for all others", "crash"),
    /** Accuracy. */
    L2("no running node is declared dead", "always"),
    /** Agreement. */
    L3("all nodes agree on the members", "recovery"),
    /** Joining. */
    L4("a node that joins through any member knows all others, and they know it", "join"),
    /** Leaving. */
    L5("a node that leaves has left for all others, and its leave ends in time", "leave, last leaves"),
    /** Updates. */
    L6("all nodes see a change of metadata", "meta"),
    /** Healing. */
    L7("the parts of a split cluster merge again", "partition"),
    /** Restarts. */
    L8("a restarted node is alive for all others, and stays so", "restart, move, resume"),
    /** Refutation. */
    L9("a member that is wrongly suspected refutes it in time, and is alive for all others again", "accuse, loss"),
    /** User events. */
    L10("a user event reaches all nodes", "event"),
    /** Queries. */
    L11("every query ends at its timeout", "always"),
    /** Quiescence. */
    L12("without news, nodes send nothing but probes", "quiet"),
    /** Shutdown. */
    L13("a shutdown ends, and releases everything", "leave, last leaves, shutdown"),
    /** Mass restarts. */
    L14("a cluster that restarts within ten seconds forms again, and stays whole", "mass restart, last leaves"),
    /** Roll-outs. */
    L15("keys, encryption, labels and versions are rolled out without a failure", "keys, encryption, labels, upgrade"),
    /** Pauses. */
    L16("a node that resumes after a pause declares no other dead, and is alive for all again", "freeze"),
    /** Restarts of the only seed. */
    L17("a restarted seed knows all members within two seconds of the first probe", "lone seed"),
    /** Events at the start. */
    L18("a user event that a node sends before it has joined reaches all nodes", "first event"),
    /** What callers see. */
    L19("every catalog lists the instances that serve, and no others", "recovery"),
    /** What callers do while faults last. */
    L20("a caller stops calling a dead instance", "always");

    private final String meaning;
    private final String part;

    Liveness(String meaning, String part) {
        this.meaning = meaning;
        this.part = part;
    }

    /** {@return the rule in one line} */
    public String meaning() {
        return meaning;
    }

    /** {@return when it is checked: in drills, in the recovery or the quiet time after the faults, or always} */
    public Optional<String> part() {
        return Optional.of(part);
    }
}
