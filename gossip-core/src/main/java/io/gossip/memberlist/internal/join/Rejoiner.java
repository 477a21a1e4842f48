package io.gossip.memberlist.internal.join;

import io.gossip.memberlist.JoinResult;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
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
 * is therefore found through the seeds. A seed that announces another address than the configured one counts as missing,
 * which costs the cluster about one push/pull for each maximum delay.
 *
 * <p>The delay between two rounds doubles up to a limit, and is shortened at random by up to a half, so that nodes
 * that start together do not retry in step. Most splits and restarts are over within minutes, so the limit is lower for
 * that time after the start, and after a member has failed or a seed has left.
 *
 * <p>A node that is <em>alone</em> tries all seeds in each round, and a few lost members. In a cluster of any size,
 * about {@value #SEARCHERS} nodes try the seeds and a member that is {@linkplain LostMembers split off}. For each other
 * lost member, all nodes together make about one attempt for each maximum delay, and about two for the address of a seed that keeps
 * failing while nothing points to a split.
 *
 * <p>A node that is restarted before the others notice, and that is its own only seed, has no node to try. But the others
 * still probe it, so it joins the first one that it does not know.
 */
public final class Rejoiner implements MemberTable.Listener {

    private static final Logger log = LoggerFactory.getLogger(Rejoiner.class);

    /** The log reports that no seed answers when the delay has reached the initial delay multiplied by this number. */
    private static final int PATIENCE = 8;

    /** A node counts as isolated when it has been alone for this many maximum delays: a minute by default. */
    private static final int ISOLATED_AFTER = 2;

    /** A message gives the reasons for this many seeds. */
    private static final int FAILURES_SHOWN = 3;

    /** A node that is alone tries this many lost members at once. */
    private static final int LOST_AT_ONCE = 3;

    /** A node that was away asks this many addresses of each seed. */
    private static final int ADDRESSES_AFTER_ABSENCE = 3;

    /** With this many, no node of a large cluster searches in about one round of 3,000. */
    private static final int SEARCHERS = 8;

    /** A node hurries for this many maximum delays: five minutes by default. */
    private static final int HASTE_LASTS = 10;

    /** Meanwhile the delay is at most the initial one multiplied by this number: 4 s by default. */
    private static final int HASTY_DELAY = 16;

    /** Further addresses of seeds wait for a later round. */
    private static final int MAX_CONTACTED = 32;

    /** How long gossip may take to introduce a member, and the first pause after an unknown one was tried. */
    private static final long STRANGER_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    private final EventLoop loop;
    private final RandomGenerator random;
    private final MemberTable table;
    private final Joiner joiner;
    private final AntiEntropy antiEntropy;
    private final String selfName;
    private final Predicate<InetSocketAddress> own;
    private final Warnings warnings;
    private final List<SeedAddress> seeds;
    private final LostMembers lost;

    /** Those of an earlier run. Kept apart while this node is alone, so that they do not crowd out the members that were alive. */
    private final LostMembers lostEarlier;

    private final Map<SeedAddress, String> silentSeeds = new LinkedHashMap<>();
    private final long initialNanos;
    private final long maxNanos;
    private final long intervalNanos;
    private final long streamTimeoutNanos;
    private final Set<Attempt> underWay = new HashSet<>();
    private final Set<Attempt> firstAttempts = new HashSet<>();

    /** The addresses of seeds with which an exchange is running. */
    private final Set<InetSocketAddress> contacted = new HashSet<>();

    /** The addresses of seeds at which there is a member. */
    private final Set<InetSocketAddress> seedMembers = new HashSet<>();

    /** Those at which a member has gone while this node is in a hurry; it will probably be back soon. */
    private final Set<InetSocketAddress> goneSeeds = new HashSet<>();

    /** When to ask those again that have failed, or that have answered but announce another address, as a load balancer does. */
    private final Map<InetSocketAddress, Long> paused = new HashMap<>();

    private final List<String> firstFailures = new ArrayList<>();

    /** After two regular push/pulls, members that still know this node have found it. */
    private final long strangersUntilNanos;

    private long nextStrangerNanos;
    private long strangerPauseNanos = STRANGER_PAUSE_NANOS;
    private Runnable joined = () -> {};
    private Consumer<List<String>> afterFirstAttempts = failures -> {};
    private long waitNanos;
    private long startedAtNanos;
    private long hastyUntilNanos;
    private long nextAtNanos;
    private long aloneSince;
    private @Nullable Timer next;
    private boolean started;
    private boolean lonely;
    private boolean informed;

    /** Whether a seed's key or certificate has not matched since this node is alone. */
    private boolean rejected;

    private volatile @Nullable String isolation;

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
        this.warnings = warnings;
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
        this.initialNanos = settings.initialBackoff().toNanos();
        this.maxNanos = settings.maxBackoff().toNanos();
        this.intervalNanos = settings.interval().toNanos();
        this.streamTimeoutNanos = config.streams().timeout().toNanos();
        this.waitNanos = initialNanos;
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
        aloneSince = startedAtNanos;
        hurry();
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
        return isolation;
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

    /** Contacts a few addresses of each seed even if members are listed there, because this node's members may all have been replaced. */
    public void askSeedsAnyway() {
        for (SeedAddress seed : seeds) {
            AtomicInteger asked = new AtomicInteger();
            attemptSeed(
                    seed,
                    address -> !started || own.test(address) || asked.incrementAndGet() > ADDRESSES_AFTER_ABSENCE);
        }
    }

    @Override
    public void joined(MemberEntry entry) {
        dismiss(entry.name);
        if (!alone()) {
            isolation = null;
            silentSeeds.clear();
            rejected = false;
        }
    }

    @Override
    public void gone(MemberEntry entry) {
        if (!started || entry.name.equals(selfName)) {
            return;
        }
        boolean isSplit = entry.state() == NodeState.DEAD
                && lost.failed(SeedAddress.of(entry.name, entry.address()), loop.calendarTime(), table.memberCount());
        boolean wasSeed = seedMembers.remove(entry.address().socketAddress());
        if (wasSeed && goneSeeds.size() < MAX_CONTACTED) {
            goneSeeds.add(entry.address().socketAddress());
            paused.remove(entry.address().socketAddress());
        }
        if (wasSeed || entry.state() == NodeState.DEAD || alone()) {
            hurry();
        }
        if (isSplit || alone()) {
            paused.clear();
        }
        if (alone()) {
            aloneSince = loop.nanoTime();
            waitNanos = initialNanos;
            scheduleNext();
        } else if (next == null || nextAtNanos - loop.nanoTime() > longestDelayNanos()) {
            scheduleNext();
        }
    }

    private boolean alone() {
        return table.memberCount() <= 1;
    }

    private void hurry() {
        hastyUntilNanos = loop.nanoTime() + HASTE_LASTS * maxNanos;
    }

    private boolean isHasty() {
        return loop.nanoTime() - hastyUntilNanos < 0;
    }

    private long longestDelayNanos() {
        long longest = alone() ? maxNanos : intervalNanos;
        return isHasty() ? Math.min(longest, HASTY_DELAY * initialNanos) : longest;
    }

    private void tryOnce() {
        next = null;
        scheduleNext();
        paused.values().removeIf(until -> loop.nanoTime() - until >= 0);
        if (!isHasty()) {
            goneSeeds.clear();
        }
        lonely = alone();
        if (random.nextInt(Math.max(1, table.memberCount())) < SEARCHERS) {
            seeds.forEach(seed -> attemptSeed(seed, this::isMemberOrPaused));
            lost.oneSplitOff(random).forEach(this::attemptLost);
        }
        if (lonely) {
            lost.some(LOST_AT_ONCE, random).forEach(this::attemptLost);
            lostEarlier.some(LOST_AT_ONCE, random).forEach(this::attemptLost);
            return;
        }
        lostEarlier.moveTo(lost);
        double share = Math.min(1, (double) lost.size() / table.memberCount());
        if (random.nextDouble() * intervalNanos < share * longestDelayNanos()) {
            lost.some(1, random).forEach(this::attemptLost);
        }
    }

    /** Schedules the next round, unless there is no node to try. */
    private void scheduleNext() {
        if (next != null) {
            next.cancel();
            next = null;
        }
        long longest = longestDelayNanos();
        if (longest == 0 || (seeds.isEmpty() && lostMembers().isEmpty())) {
            return;
        }
        waitNanos = Math.min(waitNanos, longest);
        long delayNanos = shortened(waitNanos);
        nextAtNanos = loop.nanoTime() + delayNanos;
        next = loop.schedule(delayNanos, this::tryOnce);
        waitNanos = waitNanos > longest / 2 ? longest : waitNanos * 2;
    }

    private long shortened(long nanos) {
        return nanos / 2 + random.nextLong(nanos / 2 + 1);
    }

    /** The name is resolved again while an earlier attempt still waits for an address, which may be out of date. */
    private void attemptSeed(SeedAddress seed, Predicate<InetSocketAddress> skipped) {
        if (underWay.stream().noneMatch(other -> other.isSeed && other.where.equals(seed) && !other.resolved)) {
            Attempt attempt = new Attempt(seed, true);
            attempt.start(
                    address -> {
                        attempt.resolved = true;
                        return skipped.test(address)
                                || contacted.contains(address)
                                || contacted.size() >= MAX_CONTACTED;
                    },
                    this::exchangeWithSeed);
        }
    }

    private boolean isMemberOrPaused(InetSocketAddress seed) {
        if (table.memberAt(seed) != null) {
            seedMembers.add(seed);
        }
        return needless(seed) || paused.containsKey(seed);
    }

    /** A node in a hurry gives up after one delay, because a connection that began during a split may not notice its end. */
    private void attemptLost(SeedAddress member) {
        if (underWay.stream().noneMatch(other -> !other.isSeed && other.isAt(member))) {
            long timeoutNanos =
                    isHasty() ? Math.min(streamTimeoutNanos, HASTY_DELAY * initialNanos) : streamTimeoutNanos;
            String name = String.valueOf(member.name());
            new Attempt(member, false)
                    .start(
                            this::needless,
                            (found, ended) -> antiEntropy.exchangeWithLost(
                                    name, found, timeoutNanos, () -> replaced(member), ended));
        }
    }

    /** Contacts one seed or lost member. An address that does not answer delays no other attempt. */
    private final class Attempt {

        final SeedAddress where;
        final boolean isSeed;
        boolean resolved;

        Attempt(SeedAddress where, boolean isSeed) {
            this.where = where;
            this.isSeed = isSeed;
        }

        boolean isAt(SeedAddress other) {
            return where.host().equals(other.host()) && where.port() == other.port();
        }

        void start(Predicate<InetSocketAddress> skipped, Joiner.Exchange exchange) {
            underWay.add(this);
            joiner.join(List.of(where), skipped, exchange, this::ended);
        }

        private void ended(JoinResult result) {
            underWay.remove(this);
            if (firstAttempts.remove(this)) {
                firstFailures.addAll(result.failures());
                if (!isJoining()) {
                    afterFirstAttempts.accept(List.copyOf(firstFailures));
                    firstFailures.clear();
                }
            }
            if (started) {
                tried(where, isSeed, result);
            }
        }
    }

    private void exchangeWithSeed(InetSocketAddress seed, Consumer<@Nullable String> done) {
        AtomicBoolean mismatched = new AtomicBoolean();
        contacted.add(seed);
        antiEntropy.exchangeWithSeed(seed, () -> mismatched.set(true), failure -> {
            contacted.remove(seed);
            if (!alone() && !needless(seed)) {
                pause(seed, failure == null);
            }
            if (failure != null && mismatched.get() && started && alone() && !rejected && hasWaited()) {
                rejected = true;
                informed = true;
                warnings.warn(log, "", "This node cannot join through {}: {}. {}", Address.of(seed), failure, advice());
            }
            done.accept(failure);
        });
    }

    /** Young nodes ask again sooner: the seed may start later, or a load balancer may have paired them off into several clusters. */
    private void pause(InetSocketAddress seed, boolean answered) {
        long now = loop.nanoTime();
        long roundNanos = shortened(Math.min(intervalNanos, now - startedAtNanos));
        if (answered) {
            paused.put(seed, now + roundNanos * table.memberCount());
        } else if (!goneSeeds.contains(seed) && !lost.areSplitOff()) {
            paused.put(seed, now + roundNanos * Math.max(1, table.memberCount() - 2) / 2);
        }
    }

    private boolean hasWaited() {
        return waitNanos >= PATIENCE * initialNanos;
    }

    private String advice() {
        return rejected
                ? "Check that both nodes have the same key and label, or valid certificates from an authority that both trust"
                : "Check the addresses, and that TCP and UDP are open between the nodes";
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

    private void tried(SeedAddress where, boolean isSeed, JoinResult result) {
        if (lonely && result.contacted() > 0 && !alone()) {
            log.info("Joined a cluster of {} nodes through {}", table.memberCount(), where);
            lonely = false;
            informed = false;
            joined.run();
            return;
        }
        log.debug("Tried {}: {} answered, {}", where, result.contacted(), result.failures());
        if (isSeed && alone()) {
            complain(where, result.failures());
        }
    }

    /**
     * Reports that a seed does not answer. This is normal for the first of several nodes with the same seeds, so the
     * first message is delayed.
     */
    private void complain(SeedAddress seed, List<String> failures) {
        if (failures.isEmpty()) {
            return; // the seed is this node itself
        }
        String failure = failures.get(0);
        silentSeeds.put(seed, failure);
        if (!informed && hasWaited()) {
            informed = true;
            // On the same machine, every unused port refuses the connection; the reason would look like an error.
            log.info(
                    "No seed has answered yet, which is normal for the first node; still trying{}",
                    seed.isLoopback() ? "" : " (" + failure + ")");
        } else if (loop.nanoTime() - aloneSince >= ISOLATED_AFTER * maxNanos) {
            boolean isNews = isolation == null;
            isolation = "none of the configured seeds " + (rejected ? "accepts it: " : "answers: ")
                    + silentSeeds.values().stream().limit(FAILURES_SHOWN).collect(Collectors.joining("; "));
            if (isNews) {
                warnings.warn(log, "", "This node is alone, as {}. {}; still trying", isolation, advice());
            }
        }
    }
}
