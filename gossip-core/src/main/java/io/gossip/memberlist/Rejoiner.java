package io.gossip.memberlist;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.wire.Address;
import io.gossip.wire.NodeState;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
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
 * which costs one push/pull for each maximum delay.
 *
 * <p>The delay between two attempts doubles up to a limit, and is shortened at random by up to a half, so that nodes
 * that start together do not retry in step. A node that is <em>alone</em> tries all seeds in parallel each time, and a
 * few lost members. A node that is <em>not alone</em> tries only one of the missing nodes, and only with the
 * probability {@code missing / members}: all nodes together make about one attempt for each missing node, regardless of
 * the size of the cluster.
 *
 * <p>A node that is restarted before the others notice, and that is its own only seed, has no node to try. But the others
 * still probe it, so it joins the first one that it does not know.
 */
final class Rejoiner implements MemberTable.Listener {

    private static final Logger log = LoggerFactory.getLogger(Rejoiner.class);

    /** The log reports that no seed answers when the delay has reached the initial delay multiplied by this number. */
    private static final int PATIENCE = 8;

    /** A node counts as isolated when it has been alone for this many maximum delays: a minute by default. */
    private static final int ISOLATED_AFTER = 2;

    /** A message gives the reasons for this many seeds. */
    private static final int FAILURES_SHOWN = 3;

    /** A node that is alone tries this many lost members at once. */
    private static final int LOST_AT_ONCE = 3;

    static final int MAX_LOST_MEMBERS = 128;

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
    private final Set<String> underWay = new HashSet<>();
    private final Set<String> firstAttempts = new HashSet<>();
    private final List<String> firstFailures = new ArrayList<>();

    /** After two regular push/pulls, members that still know this node have found it. */
    private final long strangersUntilNanos;

    private long nextStrangerNanos;
    private long strangerPauseNanos = STRANGER_PAUSE_NANOS;
    private Runnable joined = () -> {};
    private Consumer<List<String>> afterFirstAttempts = failures -> {};
    private long waitNanos;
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
    Rejoiner(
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
        this.lost = new LostMembers(settings.memory().toNanos());
        this.lostEarlier = new LostMembers(settings.memory().toNanos());
        this.nextStrangerNanos = loop.nanoTime();
        this.strangersUntilNanos = nextStrangerNanos
                + (config.has(Refinement.CORRECTION)
                        ? 2 * config.streams().pushPullInterval().toNanos()
                        : 0);
        this.initialNanos = settings.initialBackoff().toNanos();
        this.maxNanos = settings.maxBackoff().toNanos();
        this.intervalNanos = settings.interval().toNanos();
        this.waitNanos = initialNanos;
        table.listen(this);
    }

    /**
     * Tries all seeds, and repeats that until it is stopped.
     *
     * @param joined called when a node has answered and this node is no longer alone; called again each time after it
     *     has been alone
     */
    void start(Runnable joined) {
        this.joined = joined;
        started = true;
        aloneSince = loop.nanoTime();
        tryOnce();
        firstAttempts.addAll(underWay);
    }

    /** Whether one of the attempts of the start has not ended. */
    boolean isJoining() {
        return !firstAttempts.isEmpty();
    }

    /** Sets who gets the reasons for their failures when the attempts of the start have ended. */
    void afterFirstAttempts(Consumer<List<String>> listener) {
        afterFirstAttempts = listener;
    }

    /** Stops permanently. */
    void stop() {
        started = false;
        if (next != null) {
            next.cancel();
        }
    }

    /** The reason why this node is alone although it has seeds on other machines, or null. May be called from any thread. */
    @Nullable
    String isolation() {
        return isolation;
    }

    /** Looks for a member of an earlier run of this node like for one that has failed. Must be called before the start. */
    void lookFor(SeedAddress member) {
        if (!selfName.equals(member.name())) {
            lost.add(member, loop.nanoTime());
        }
    }

    /** Looks for a member that an earlier run of this node had lost. Must be called before the start. */
    void lookForLost(SeedAddress member) {
        if (!selfName.equals(member.name())) {
            lostEarlier.add(member, loop.nanoTime());
        }
    }

    List<SeedAddress> lostMembers() {
        List<SeedAddress> all = lostEarlier.all(loop.nanoTime());
        all.addAll(lost.all(loop.nanoTime()));
        return all;
    }

    /** Stops looking for a lost member, because it is back, or gone on purpose. */
    void dismiss(String name) {
        lost.remove(name);
        lostEarlier.remove(name);
    }

    /**
     * Joins a node that takes this one for a member, but that this one does not know. The address of a packet is easily forged, so the node has
     * to answer to its name like a lost member, and the pause between two tries doubles.
     */
    void pingedByStranger(String name, InetSocketAddress from) {
        long now = loop.nanoTime();
        if (!started || now - nextStrangerNanos < 0 || now - strangersUntilNanos >= 0) {
            return;
        }
        nextStrangerNanos = now + strangerPauseNanos;
        strangerPauseNanos *= 2;
        loop.schedule(alone() ? 0 : STRANGER_PAUSE_NANOS, () -> {
            if (started && table.get(name) == null) {
                attempt(SeedAddress.of(name, Address.of(from)), false);
            }
        });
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
        if (entry.state() == NodeState.DEAD) {
            lost.add(SeedAddress.of(entry.name, entry.address), loop.nanoTime());
        }
        if (alone()) {
            aloneSince = loop.nanoTime();
            waitNanos = initialNanos;
            scheduleNext();
        } else if (next == null) {
            scheduleNext();
        }
    }

    private boolean alone() {
        return table.memberCount() <= 1;
    }

    private void tryOnce() {
        next = null;
        scheduleNext();
        lonely = alone();
        if (lonely) {
            seeds.forEach(seed -> attempt(seed, true));
            attemptSome(lost, LOST_AT_ONCE);
            attemptSome(lostEarlier, LOST_AT_ONCE);
            return;
        }
        lostEarlier.moveTo(lost);
        int lostMembers = lost.size(loop.nanoTime());
        if (random.nextDouble() * table.memberCount() < seeds.size() + lostMembers) {
            int chosen = random.nextInt(seeds.size() + lostMembers);
            if (chosen < seeds.size()) {
                attempt(seeds.get(chosen), true);
            } else {
                attemptSome(lost, 1);
            }
        }
    }

    /** Schedules the next attempt, unless there is no node to try. */
    private void scheduleNext() {
        if (next != null) {
            next.cancel();
            next = null;
        }
        long longest = alone() ? maxNanos : intervalNanos;
        if (longest == 0 || (seeds.isEmpty() && lostMembers().isEmpty())) {
            return;
        }
        waitNanos = Math.min(waitNanos, longest);
        next = loop.schedule(waitNanos / 2 + random.nextLong(waitNanos / 2 + 1), this::tryOnce);
        waitNanos = waitNanos > longest / 2 ? longest : waitNanos * 2;
    }

    private void attemptSome(LostMembers members, int count) {
        members.some(count, random, loop.nanoTime()).forEach(member -> attempt(member, false));
    }

    /**
     * Contacts one address, unless an attempt is still running there. An address that does not answer therefore delays
     * no other one.
     */
    private void attempt(SeedAddress where, boolean isSeed) {
        String address = where.host() + " " + where.port(); // regardless of the name
        if (!underWay.add(address)) {
            return;
        }
        Consumer<JoinResult> done = result -> {
            underWay.remove(address);
            if (firstAttempts.remove(address)) {
                firstFailures.addAll(result.failures());
                if (!isJoining()) {
                    afterFirstAttempts.accept(List.copyOf(firstFailures));
                    firstFailures.clear();
                }
            }
            if (started) {
                tried(where, isSeed, result);
            }
        };
        if (isSeed) {
            joiner.join(List.of(where), this::needless, this::exchangeWithSeed, done);
        } else {
            String name = String.valueOf(where.name());
            Joiner.Exchange byName =
                    (found, ended) -> antiEntropy.exchangeWithLost(name, found, () -> replaced(where), ended);
            joiner.join(List.of(where), this::needless, byName, done);
        }
    }

    private void exchangeWithSeed(InetSocketAddress seed, Consumer<@Nullable String> done) {
        AtomicBoolean mismatched = new AtomicBoolean();
        antiEntropy.exchangeWithSeed(seed, () -> mismatched.set(true), failure -> {
            if (failure != null && mismatched.get() && started && alone() && !rejected && hasWaited()) {
                rejected = true;
                informed = true;
                log.warn(
                        "{}",
                        warnings.add(
                                "", "This node cannot join through {}: {}. {}", Address.of(seed), failure, advice()));
            }
            done.accept(failure);
        });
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
        if (!started || own.test(address)) {
            return true;
        }
        for (MemberEntry entry : table.entries()) {
            if (!entry.isGone() && entry.address.socketAddress().equals(address)) {
                return true;
            }
        }
        return false;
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
                log.warn("{}", warnings.add("", "This node is alone, as {}. {}; still trying", isolation, advice()));
            }
        }
    }

    /**
     * Members that failed without leaving, so that this node can try to reach them again. They are remembered for longer
     * than in the {@link MemberTable}, but neither forever nor in unlimited number. If there are too many, the latest are
     * kept: the first one that is found again brings back the others.
     */
    static final class LostMembers {

        private record Lost(SeedAddress address, long sinceNanos) {}

        private final long memoryNanos;

        /** In the order in which they were lost. */
        private final Map<String, Lost> byName = new LinkedHashMap<>();

        LostMembers(long memoryNanos) {
            this.memoryNanos = memoryNanos;
        }

        /** The address must have a name. */
        void add(SeedAddress member, long nowNanos) {
            String name = String.valueOf(member.name());
            byName.remove(name);
            byName.put(name, new Lost(member, nowNanos));
            if (byName.size() > MAX_LOST_MEMBERS) {
                byName.remove(byName.keySet().iterator().next());
            }
            expire(nowNanos);
        }

        void remove(String name) {
            byName.remove(name);
        }

        void moveTo(LostMembers other) {
            byName.values().forEach(member -> other.add(member.address, member.sinceNanos));
            byName.clear();
        }

        List<SeedAddress> all(long nowNanos) {
            expire(nowNanos);
            return byName.values().stream().map(Lost::address).collect(Collectors.toCollection(ArrayList::new));
        }

        int size(long nowNanos) {
            expire(nowNanos);
            return byName.size();
        }

        /** Up to {@code count} of them, chosen at random. */
        List<SeedAddress> some(int count, RandomGenerator random, long nowNanos) {
            expire(nowNanos);
            List<Lost> left = new ArrayList<>(byName.values());
            List<SeedAddress> some = new ArrayList<>();
            while (some.size() < count && !left.isEmpty()) {
                some.add(left.remove(random.nextInt(left.size())).address);
            }
            return some;
        }

        private void expire(long nowNanos) {
            Iterator<Lost> oldestFirst = byName.values().iterator();
            while (oldestFirst.hasNext() && nowNanos - oldestFirst.next().sinceNanos >= memoryNanos) {
                oldestFirst.remove();
            }
        }
    }
}
