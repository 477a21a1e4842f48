package io.gossip.memberlist.internal.swim;

import io.gossip.memberlist.AdmissionConfig;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.delegate.DelegateInvoker;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.report.Warnings;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.memberlist.internal.table.Suspicion;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import io.gossip.runtime.Timer;
import io.gossip.wire.Address;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles nodes that claim the name of a member from a different address. A rescheduled service keeps its name and gets
 * a new address, often before the old instance is declared dead.
 *
 * <p>The old instance keeps its name while it answers. It loses the name if it is silent for
 * {@link AdmissionConfig#deadNodeReclaim()} while the new node answers, or has been dead for that time. Waiting for its death
 * alone would take a minute when many nodes restart: their successors refute each suspicion, because it names them too.
 *
 * <p>The new node gets a suspect message to refute, so that it announces itself with an incarnation above everything
 * that is known of the old instance. A claim from long before the death does not count.
 */
public final class NameClaims implements MemberTable.Listener {

    private static final Logger log = LoggerFactory.getLogger(NameClaims.class);

    /** Gives the name of a node to another one. */
    interface HandOver {
        void from(MemberEntry previous, Alive successor);
    }

    /** The latest alive message in which another address has claimed a name. */
    private record Claim(Alive message, long heardAt) {}

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final PacketSender sender;
    private final LivenessCheck livenessCheck;
    private final DelegateInvoker invoker;
    private final Warnings warnings;
    private final LogLimiter limiter;

    /** The claims that are not settled, by the owner of the name. */
    private final Map<MemberEntry, Claim> open = new HashMap<>();

    /** When the claim to the name of a dead member is settled. */
    private final Map<MemberEntry, Timer> deadlines = new HashMap<>();

    /** The members that are being asked whether they still run. */
    private final Set<MemberEntry> asked = new HashSet<>();

    public NameClaims(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            PacketSender sender,
            LivenessCheck livenessCheck,
            DelegateInvoker invoker,
            Warnings warnings) {
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.sender = sender;
        this.livenessCheck = livenessCheck;
        this.invoker = invoker;
        this.warnings = warnings;
        this.limiter = new LogLimiter(loop);
        table.listen(this);
    }

    @Override
    public void forgotten(MemberEntry owner) {
        open.remove(owner);
        deadlines.remove(owner);
    }

    void stop() {
        deadlines.values().forEach(Timer::cancel);
    }

    /** Tells the operator and the application that two nodes have the same name. */
    void report(MemberEntry owner, Alive claim) {
        limiter.log(
                "conflict",
                owner.name,
                suppressed -> warnings.warn(
                        log,
                        owner.name,
                        "Two nodes are named '{}', at {} and {}. While both are alive, each member only knows the"
                                + " one that it saw first",
                        Printable.of(owner.name),
                        owner.address(),
                        claim.address()));
        invoker.conflict(owner.snapshot(), claim);
    }

    /** Whether another node may take over the name now. */
    boolean isFree(MemberEntry owner) {
        long reclaimNanos = reclaimNanos();
        return owner.state() == NodeState.LEFT
                || (owner.state() == NodeState.DEAD
                        && reclaimNanos > 0
                        && owner.nanosInState(loop.nanoTime()) > reclaimNanos);
    }

    /** Called when another node claims a name that is not free. */
    void claimed(MemberEntry owner, Alive claim, HandOver handOver) {
        report(owner, claim);
        boolean first = open.put(owner, new Claim(claim, loop.nanoTime())) == null;
        if (first && owner.state() == NodeState.DEAD) {
            settleInTime(owner, handOver);
        }
        if (!owner.isGone() && reclaimNanos() > 0 && config.has(Refinement.CORRECTION) && asked.add(owner)) {
            askOwner(owner, owner.address(), loop.nanoTime(), handOver);
        }
    }

    private void askOwner(MemberEntry owner, Address address, long sinceNanos, HandOver handOver) {
        livenessCheck.ask(owner.name, address, answered -> {
            Claim claim = open.get(owner);
            if (answered
                    || claim == null
                    || owner.isGone()
                    || !owner.address().equals(address)
                    || livenessCheck.isFull()) {
                asked.remove(owner);
            } else if (loop.nanoTime() - sinceNanos < reclaimNanos()) {
                askOwner(owner, address, sinceNanos, handOver);
            } else {
                askClaimant(owner, address, claim.message, handOver);
            }
        });
    }

    /** The claim may be the outdated one, from a state that still has the node at its earlier address. */
    private void askClaimant(MemberEntry owner, Address address, Alive claim, HandOver handOver) {
        livenessCheck.ask(owner.name, claim.address(), answered -> {
            asked.remove(owner);
            if (answered && table.get(owner.name) == owner && owner.address().equals(address)) {
                open.remove(owner);
                requireNewerIncarnation(owner, claim);
                handOver.from(owner, claim);
            }
        });
    }

    /** Called when a member was declared dead. */
    void died(MemberEntry owner, HandOver handOver) {
        if (open.containsKey(owner)) {
            settleInTime(owner, handOver);
        }
    }

    private void settleInTime(MemberEntry owner, HandOver handOver) {
        if (reclaimNanos() > 0) {
            long leftNanos = reclaimNanos() - owner.nanosInState(loop.nanoTime());
            deadlines.put(owner, loop.schedule(leftNanos + 1, () -> settle(owner, handOver)));
        }
    }

    private void settle(MemberEntry owner, HandOver handOver) {
        Claim claim = open.remove(owner);
        if (claim != null && !isOutdated(claim) && isFree(owner) && !requireNewerIncarnation(owner, claim.message)) {
            handOver.from(owner, claim.message);
        }
    }

    /** Returns whether the new node was told to announce itself again, because accusations of the old one would apply to it. */
    private boolean requireNewerIncarnation(MemberEntry owner, Alive claim) {
        long accused = owner.refutableIncarnation();
        if (claim.incarnation() > accused) {
            return false;
        }
        tell(claim, new Suspect(accused, owner.name, config.name()));
        return true;
    }

    /**
     * Go nodes and earlier releases wait for the death of the old instance, which takes a long time unless other nodes confirm their suspicion.
     * They announce a lower version of the application's protocol.
     */
    void accuseForOlderMembers(MemberEntry owner, MemberEntry self) {
        Suspect suspicion = new Suspect(owner.incarnation(), owner.name, self.name);
        Predicate<MemberEntry> isOlder = member -> member != owner
                && member.state() == NodeState.ALIVE
                && member.versions().delegateMax() < self.versions().delegateMax();
        table.select(config.gossip().nodes(), isOlder).forEach(member -> sender.sendAlone(suspicion, member));
    }

    /** Sends a message to the node of an announcement. */
    void tell(Alive claim, Message message) {
        sender.sendAlone(List.of(message), claim.address().socketAddress(), claim.versions(), PacketSender.NO_LISTENER);
    }

    /**
     * Whether the claim is much older than the time in which a crash is detected. The node that made it may be gone by
     * now as well, and repeats the claim if it is not.
     */
    private boolean isOutdated(Claim claim) {
        long detectionNanos = 2 * Suspicion.longestNanos(config, table.size());
        return loop.nanoTime() - claim.heardAt > detectionNanos + reclaimNanos();
    }

    private long reclaimNanos() {
        return config.admission().deadNodeReclaim().toNanos();
    }
}
