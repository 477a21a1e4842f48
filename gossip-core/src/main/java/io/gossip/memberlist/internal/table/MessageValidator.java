package io.gossip.memberlist.internal.table;

import io.gossip.memberlist.AdmissionConfig;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import java.net.InetAddress;

/**
 * Checks whether statements about nodes are plausible, regardless of the sender (protocol reference, sections 7.3 and
 * 18.4). Implausible ones are dropped and counted.
 *
 * <p>A node refutes an accusation with the next higher incarnation, so an attacker who drives it to the highest one
 * silences it. The last sixteenth of the range can therefore only be entered in small steps; no correct node ever gets
 * that far.
 *
 * <p>A counter that starts from the clock in seconds reaches that range in 2097.
 *
 * <p>Go nodes believe a forged accusation at the highest incarnation for about a minute. If the victim is a Go node, it
 * adopts the huge incarnation. Java nodes that have forgotten the victim then do not accept it again until it restarts.
 */
public final class MessageValidator {

    /** Above this incarnation, steps have to be small. */
    public static final long RESERVE_FROM = Message.MAX_UINT32 - (1L << 28);

    /** The largest step in the reserved range; this many announcements of one node may have been missed. */
    static final long MAX_STEP = 1024;

    private final AdmissionConfig config;
    private final MemberTable table;
    private final BadInputReporter badInput;

    public MessageValidator(AdmissionConfig config, MemberTable table, BadInputReporter badInput) {
        this.config = config;
        this.table = table;
        this.badInput = badInput;
    }

    /** Whether the protocol versions in an alive message are valid. */
    public boolean versionsMakeSense(Alive message) {
        if (message.versions().isSane()) {
            return true;
        }
        badInput.disbelieved("versions", message.node(), () -> "its versions are invalid: " + message.versions());
        return false;
    }

    /** Reports that an announcement does not come from the node that it is about. */
    public void notProven(Alive message, String objection) {
        badInput.disbelieved("identity", message.node(), () -> objection);
    }

    /** Whether a node can have reached this incarnation since the last known one; 0 for an unknown node. */
    static boolean isCredible(long claimed, long known) {
        return claimed <= RESERVE_FROM || claimed - known <= MAX_STEP;
    }

    /** Whether a known node can have reached this incarnation. */
    public boolean isCredible(long claimed, MemberEntry entry) {
        if (isCredible(claimed, entry.incarnation())) {
            return true;
        }
        long known = entry.incarnation();
        badInput.disbelieved(
                "incarnation",
                entry.name,
                () -> "incarnation " + claimed + " is too far above " + known + ", the last known one");
        return false;
    }

    /** Whether an accusation at this incarnation is neither outdated nor implausible. */
    public boolean concerns(long accused, MemberEntry entry) {
        return accused >= entry.incarnation() && isCredible(accused, entry);
    }

    /** Whether the address in an alive message is in an allowed network. */
    public boolean isAllowed(Alive message) {
        InetAddress address = message.address().socketAddress().getAddress();
        if (config.allows(address)) {
            return true;
        }
        badInput.disbelieved("network", message.node(), () -> message.address() + " is in none of the allowedNetworks");
        return false;
    }

    /**
     * Whether an unknown node may be added to the table.
     *
     * <p>No node announces itself with incarnation 0; memberlist would add such a node as a dead one. An implausibly
     * high incarnation could never be corrected by the node that it belongs to.
     */
    public boolean mayEnter(Alive message) {
        if (message.incarnation() == 0 || !isCredible(message.incarnation(), 0)) {
            badInput.disbelieved(
                    "incarnation",
                    message.node(),
                    () -> "no unknown node can have incarnation " + message.incarnation());
            return false;
        }
        if (table.size() >= config.maxMembers()) {
            badInput.disbelieved(
                    "full", message.node(), () -> "the table is full, maxMembers is " + config.maxMembers());
            return false;
        }
        return true;
    }
}
