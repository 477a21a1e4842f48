package io.gossip.memberlist.internal.join;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.RejoinConfig;
import io.gossip.memberlist.SeedAddress;
import io.gossip.memberlist.internal.report.Warnings;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.wire.Address;
import io.gossip.wire.NodeState;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds other nodes: at the start, when this node has lost all of them, and when a part of the cluster is missing.
 *
 * <p>It contacts every node that should be a member but is not: the seeds, whose names are resolved again each time,
 * and the members that failed. Members that left are ignored. memberlist has no such mechanism: two partitions that
 * have declared each other dead remain separated (protocol reference, section 10.3). serf's reconnect applies the same
 * rule to lost members (serf protocol reference, section 6.10).
 *
 * <p>A seed is joined whichever node answers there, because the user has configured the address. A lost member has to
 * answer a ping by name first, because its address may now belong to another cluster. One that returns under a new name
 * is therefore found through the seeds. {@link RejoinDelays} decides when to try, {@link SeedPauses} which seeds to leave out, and
 * {@link IsolationWarning} what to tell the operator.
 *
 * <p>A node that is <em>alone</em> tries all seeds in each round, and a few lost members. In a cluster of any size,
 * about {@value #SEARCHERS} nodes try the seeds and a member that is {@linkplain LostMembers split off}. For each other
 * lost member, all nodes together make about one attempt for each maximum delay.
 *
 * <p>A node that is restarted before the others notice, and that is its own only seed, has no node to try. But the others
 * still probe it, so it joins the first one that it does not know.
 */
public final class Rejoiner implements MemberTable.Listener {

    private static final Logger log = LoggerFactory.getLogger(Rejoiner.class);

    /** A node that is alone tries this many lost members at once. */
    private static final int LOST_AT_ONCE = 3;

    /** With this many, no node of a large cluster searches in about one round of 3,000. */
    private static final int SEARCHERS = 8;

    /** Further addresses of seeds wait for a later round. */
    static final int MAX_CONTACTED = 32;

    /** How long gossip may take to introduce a member, and the first pause after an unknown one was tried. */
    private static final long STRANGER_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    private final EventLoop loop;
    private final RandomGenerator random;
    private final MemberTable table;
    private final Joiner joiner;
    private final AntiEntropy antiEntropy;
    private final String selfName;
    private final Predicate<InetSocketAddress> own;
    private final RejoinDelays delays;
    private final SeedPauses pauses;
    private final IsolationWarning isolation;
    private final List<SeedAddress> seeds;
    private final LostMembers lost;

    /** Those of an earlier run. Kept apart while this node is alone, so that they do not crowd out the members that were alive. */
    private final LostMembers lostEarlier;

    private final long intervalNanos;
    private final long streamTimeoutNanos;

    /** A token for each attempt that has not ended. */
    private final Set<Object> underWay = new HashSet<>();

    private final Set<Object> firstAttempts = new HashSet<>();

    /** The seeds whose names are being resolved. */
    private final Set<SeedAddress> resolving = new HashSet<>();

    /** The addresses at which a lost member is being looked for. */
    private final Set<String> searched = new HashSet<>();

    /** The addresses of seeds with which an exchange is running. */
    private final Set<InetSocketAddress> contacted = new HashSet<>();

    private final List<String> firstFailures = new ArrayList<>();

    /** After two regular push/pulls, members that still know this node have found it. */
    private final long strangersUntilNanos;

    private long nextStrangerNanos;
    private long strangerPauseNanos = STRANGER_PAUSE_NANOS;
    private Runnable joined = () -> {};
    private Consumer<List<String>> afterFirstAttempts = failures -> {};
    private long startedAtNanos;
    private long nextAtNanos;
    private @Nullable Timer next;
    private boolean started;
    private boolean lonely;

    /**
     * Creates a rejoiner that is not started yet.
     *
     * @param own whether an address belongs to this node
     */
    public Rejoiner(
            MemberlistConfig config,
            EventLoop loop,
            RandomGenerator random,
            MemberTable table,
            Joiner joiner,
            AntiEntropy antiEntropy,
            Predicate<InetSocketAddress> own,
            Warnings warnings) {
        RejoinConfig settings = config.rejoin();
        this.loop = loop;
        this.random = random;
        this.table = table;
        this.joiner = joiner;
        this.antiEntropy = antiEntropy;
        this.selfName = config.name();
        this.own = own;
        Set<SeedAddress> parsed = new LinkedHashSet<>();
        settings.seeds().forEach(seed -> parsed.add(SeedAddress.parse(seed, joiner.defaultPort())));
        this.seeds = List.copyOf(parsed);
        this.lost = new LostMembers(settings.memory(), loop::nanoTime);
        this.lostEarlier = new LostMembers(settings.memory(), loop::nanoTime);
        this.nextStrangerNanos = loop.nanoTime();
        this.strangersUntilNanos = nextStrangerNanos
                + (config.has(Refinement.CORRECTION)
                        ? 2 * config.streams().pushPullInterval().toNanos()
                        : 0);
        this.delays = new RejoinDelays(settings, loop, random);
        this.pauses = new SeedPauses(loop, table);
        this.isolation = new IsolationWarning(settings.maxBackoff(), loop, warnings);
        this.intervalNanos = settings.interval().toNanos();
        this.streamTimeoutNanos = config.streams().timeout().toNanos();
        table.listen(this);
    }

    /**
     * Tries all seeds, and repeats that until it is stopped.
     *
     * @param joined called when a node has answered and this node is no longer alone; called again each time after it
     *     has been alone
     */
    public void start(Runnable joined) {
        this.joined = joined;
        started = true;
        startedAtNanos = loop.nanoTime();
        isolation.began();
        delays.hurry();
        tryOnce();
        firstAttempts.addAll(underWay);
    }

    /** Whether one of the attempts of the start has not ended. */
    public boolean isJoining() {
        return !firstAttempts.isEmpty();
    }

    /** Sets who gets the reasons for their failures when the attempts of the start have ended. */
    public void afterFirstAttempts(Consumer<List<String>> listener) {
        afterFirstAttempts = listener;
    }

    /** Stops permanently. */
    public void stop() {
        started = false;
        Tasks.cancel(next);
    }

    /** The reason why this node is alone although it has seeds on other machines, or null. May be called from any thread. */
    public @Nullable String isolation() {
        return isolation.reason();
    }

    /** Looks for a member of an earlier run of this node like for one that has failed. Must be called before the start. */
    public void lookFor(SeedAddress member) {
        if (!selfName.equals(member.name())) {
            lost.remembered(member, loop.calendarTime(), loop.calendarTime());
        }
    }

    /** Looks for a member that an earlier run of this node had lost. Must be called before the start. */
    public void lookForLost(SeedAddress member, Instant since) {
        if (!selfName.equals(member.name())) {
            lostEarlier.remembered(member, since, loop.calendarTime());
        }
    }

    public List<SeedAddress> lostMembers() {
        List<SeedAddress> all = new ArrayList<>(lostEarlier.all());
        all.addAll(lost.all());
        return all;
    }

    /** When each of the {@link #lostMembers} was lost, by name. */
    public Map<String, Instant> lostSince() {
        Map<String, Instant> times = lostEarlier.times();
        times.putAll(lost.times());
        return times;
    }

    /** Stops looking for a lost member, because it is back, or gone on purpose. */
    public void dismiss(String name) {
        lost.remove(name);
        lostEarlier.remove(name);
    }

    /**
     * Joins a node that takes this one for a member, but that this one does not know. The address of a packet is easily forged, so the node has
     * to answer to its name like a lost member, and the pause between two tries doubles.
     */
    public void pingedByStranger(String name, InetSocketAddress from) {
        long now = loop.nanoTime();
        if (!started || now - nextStrangerNanos < 0 || now - strangersUntilNanos >= 0) {
            return;
        }
        nextStrangerNanos = now + strangerPauseNanos;
        strangerPauseNanos *= 2;
        loop.schedule(alone() ? 0 : STRANGER_PAUSE_NANOS, () -> {
            if (started && table.get(name) == null) {
                attemptLost(SeedAddress.of(name, Address.of(from)));
            }
        });
    }

    @Override
    public void joined(MemberEntry entry) {
        dismiss(entry.name);
        if (!alone()) {
            isolation.ended();
        }
    }

    @Override
    public void gone(MemberEntry entry) {
        if (!started || entry.name.equals(selfName)) {
            return;
        }
        boolean isSplit = entry.state() == NodeState.DEAD
                && lost.failed(SeedAddress.of(entry.name, entry.address()), loop.calendarTime(), table.memberCount());
        boolean wasSeed = pauses.gone(entry.address().socketAddress());
        if (wasSeed || entry.state() == NodeState.DEAD || alone()) {
            delays.hurry();
        }
        if (isSplit || alone()) {
            pauses.endAll();
        }
        if (alone()) {
            isolation.began();
            delays.restart();
        }
        if (alone() || next == null || nextAtNanos - loop.nanoTime() > delays.longestNanos(false)) {
            scheduleNext();
        }
    }

    private boolean alone() {
        return table.memberCount() <= 1;
    }

    private void tryOnce() {
        next = null;
        scheduleNext();
        pauses.roundBegins(delays.isHasty());
        lonely = alone();
        if (random.nextInt(Math.max(1, table.memberCount())) < SEARCHERS) {
            seeds.forEach(this::attemptSeed);
            lost.oneSplitOff(random).forEach(this::attemptLost);
        }
        if (lonely) {
            lost.some(LOST_AT_ONCE, random).forEach(this::attemptLost);
            lostEarlier.some(LOST_AT_ONCE, random).forEach(this::attemptLost);
            return;
        }
        lostEarlier.moveTo(lost);
        double share = Math.min(1, (double) lost.size() / table.memberCount());
        if (random.nextDouble() * intervalNanos < share * delays.longestNanos(false)) {
            lost.some(1, random).forEach(this::attemptLost);
        }
    }

    /** Schedules the next round, unless there is no node to try. */
    private void scheduleNext() {
        Tasks.cancel(next);
        next = null;
        long longest = delays.longestNanos(alone());
        if (longest > 0 && !(seeds.isEmpty() && lostMembers().isEmpty())) {
            long delayNanos = delays.nextNanos(longest);
            nextAtNanos = loop.nanoTime() + delayNanos;
            next = loop.schedule(delayNanos, this::tryOnce);
        }
    }

    /** The name is resolved again while an earlier attempt still waits for an address, which may be out of date. */
    private void attemptSeed(SeedAddress seed) {
        if (!resolving.add(seed)) {
            return;
        }
        AtomicBoolean resolved = new AtomicBoolean();
        Predicate<InetSocketAddress> skipped = address -> {
            resolved.set(true);
            resolving.remove(seed);
            boolean busy = contacted.contains(address) || contacted.size() >= MAX_CONTACTED;
            return pauses.isPaused(address) || needless(address) || busy;
        };
        attempt(seed, skipped, this::exchangeWithSeed, failures -> {
            resolving.remove(seed);
            if (started && alone() && !failures.isEmpty()) { // there is none if the seed is this node itself
                isolation.failed(seed, failures.get(0), resolved.get(), delays.hasWaited());
            }
        });
    }

    /** A node in a hurry gives up after one delay, because a connection that began during a split may not notice its end. */
    private void attemptLost(SeedAddress member) {
        String address = member.host() + " " + member.port();
        long timeoutNanos = delays.hasten(streamTimeoutNanos);
        Joiner.Exchange exchange = (found, ended) -> antiEntropy.exchangeWithLost(
                String.valueOf(member.name()), found, timeoutNanos, () -> replaced(member), ended);
        if (searched.add(address)) {
            attempt(member, this::needless, exchange, failures -> searched.remove(address));
        }
    }

    /** Contacts one seed or lost member. An address that does not answer delays no other attempt. */
    private void attempt(
            SeedAddress where,
            Predicate<InetSocketAddress> skipped,
            Joiner.Exchange exchange,
            Consumer<List<String>> ended) {
        Object attempt = new Object();
        underWay.add(attempt);
        joiner.join(List.of(where), skipped, exchange, result -> {
            underWay.remove(attempt);
            if (firstAttempts.remove(attempt)) {
                firstFailures.addAll(result.failures());
                if (!isJoining()) {
                    afterFirstAttempts.accept(List.copyOf(firstFailures));
                    firstFailures.clear();
                }
            }
            log.debug("Tried {}: {} answered, {}", where, result.contacted(), result.failures());
            ended.accept(result.failures());
            if (started && lonely && result.contacted() > 0 && !alone()) {
                log.info("Joined a cluster of {} nodes through {}", table.memberCount(), where);
                lonely = false;
                joined.run();
            }
        });
    }

    private void exchangeWithSeed(InetSocketAddress seed, Consumer<@Nullable String> done) {
        AtomicBoolean mismatched = new AtomicBoolean();
        contacted.add(seed);
        antiEntropy.exchange(seed, true, () -> mismatched.set(true), failure -> {
            contacted.remove(seed);
            if (!alone() && !needless(seed)) {
                // Young nodes ask again sooner: the seed may start later, or a load balancer may have paired them off.
                long roundNanos = delays.shortened(Math.min(intervalNanos, loop.nanoTime() - startedAtNanos));
                pauses.tried(seed, failure == null, lost.areSplitOff(), roundNanos);
            }
            if (failure != null && mismatched.get() && started && alone() && delays.hasWaited()) {
                isolation.rejectedBy(seed, failure);
            }
            done.accept(failure);
        });
    }

    private void replaced(SeedAddress member) {
        log.info("No longer looking for the lost member {}: another node has its address now", member);
        dismiss(String.valueOf(member.name()));
    }

    /**
     * Whether an address does not have to be contacted. Called immediately before, because the missing node may have
     * become a member in the meantime.
     */
    private boolean needless(InetSocketAddress address) {
        return !started || own.test(address) || table.memberAt(address) != null;
    }
}
