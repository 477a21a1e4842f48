package io.gossip.agent.eureka;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossip.agent.eureka.Instance.Status;
import io.gossip.agent.eureka.Lease.State;
import io.gossip.discovery.internal.ProxiedInstance;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * The registrations at all agents. Thread-safe.
 *
 * <p>A client renews at one agent, the holder of its lease. Renewals are not passed on. Instead, the other agents keep
 * their copy for as long as the holder is alive and lists it, and for two leases after that, in which the client
 * turns to one of them. A copy keeps no other copy alive. Leases that have ended are listed for a while, so that they
 * replace all copies.
 *
 * <p>If two agents change one registration before they hear of each other's change, the later change by the time of day
 * wins. If a clock is wrong, the earlier change can win.
 */
final class Leases {

    // Below what a member may offer, which leaves room for leases that have ended and for the names of other holders.
    static final int MAX_INSTANCES = 4_000;
    static final int MAX_INSTANCE_BYTES = 16_000;
    static final int MAX_BYTES = 5_000_000;

    static final Duration ENDED_STAY_FOR = Duration.ofMinutes(15);

    /** A longer time between two calls of {@link #expire} means that this process stood still. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** Lets a full registry accept a longer status or holder. */
    private static final int TOLERATED_GROWTH = 256;

    /** @param since when the client or the holder last confirmed the lease, or when it ended */
    private record Entry(Lease lease, ProxiedInstance proxied, int bytes, long since, RenewalHistory history) {}

    /**
     * How often a client has renewed here. Some renew less often than they say, and get by because Eureka waits for two leases, and
     * evicts once a minute. So a client gets as long, until it has shown that its lease is enough.
     */
    private record RenewalHistory(int renewals, long longestPause) {

        static final RenewalHistory UNKNOWN = new RenewalHistory(0, 0);

        RenewalHistory after(long pause) {
            return new RenewalHistory(Math.min(renewals + 1, 2), Math.max(longestPause, pause));
        }

        /** The first renewal proves nothing, since it may follow the registration at once. */
        long timeoutNanos(Instance instance) {
            long stated = SECONDS.toNanos(Math.max(instance.leaseSeconds(), 2L * instance.renewalSeconds()));
            long asInEureka = SECONDS.toNanos(2L * Math.max(instance.leaseSeconds(), Instance.DEFAULT_RENEWAL_SECONDS));
            return Math.max(stated, renewals < 2 ? asInEureka : Math.min(asInEureka, 2 * longestPause));
        }
    }

    /**
     * The leases at one moment.
     *
     * @param instances of those that last
     * @param offer those that last, then those that have ended, the latest first
     */
    record Snapshot(List<Instance> instances, List<ProxiedInstance> offer) {}

    private final Supplier<String> self;
    private final Consumer<ProxiedInstance> permission;
    private final LongSupplier nanoTime;
    private final InstantSource clock;
    private final Map<Key, Entry> entries = new TreeMap<>();
    private @Nullable Snapshot snapshot;
    private long lastCheck;
    private long awakeSince;

    /** @param permission throws an {@link IllegalArgumentException} if this agent may not offer the instance */
    Leases(Supplier<String> self, Consumer<ProxiedInstance> permission, LongSupplier nanoTime, InstantSource clock) {
        this.self = self;
        this.permission = permission;
        this.nanoTime = nanoTime;
        this.clock = clock;
        this.lastCheck = nanoTime.getAsLong();
        this.awakeSince = lastCheck;
    }

    /** The same object until a lease changes. */
    synchronized Snapshot snapshot() {
        if (snapshot == null) {
            List<Entry> lasting = entries.values().stream()
                    .filter(entry -> entry.lease.lasts())
                    .toList();
            snapshot = new Snapshot(
                    lasting.stream().map(entry -> entry.lease.instance()).toList(),
                    Stream.concat(lasting.stream(), ended().stream())
                            .map(Entry::proxied)
                            .toList());
        }
        return snapshot;
    }

    private List<Entry> ended() {
        return entries.values().stream()
                .filter(entry -> !entry.lease.lasts())
                .sorted(Comparator.comparingLong(entry -> lastCheck - entry.since))
                .toList();
    }

    synchronized Optional<Lease> find(Key key) {
        return Optional.ofNullable(entries.get(key)).map(Entry::lease).filter(Lease::lasts);
    }

    /** Whether an instance that has registered elsewhere has come to an agent since. */
    synchronized boolean hasReplaced(Instance instance) {
        Entry entry = entries.get(instance.key());
        if (entry == null) {
            return false;
        }
        long dirty = entry.lease.instance().dirty();
        return dirty >= instance.dirty() || (dirty == 0 && entry.lease.lasts());
    }

    /**
     * As in Eureka, an override outlasts a registration, but does not hide that the client is starting or down.
     *
     * @return the instance as it is listed now
     */
    synchronized Instance register(Instance instance) {
        Instance known = find(instance.key()).map(Lease::instance).orElse(instance);
        if (instance.dirty() != 0 && instance.dirty() < known.dirty()) {
            return hold(known); // overtaken by a later registration
        }
        Status override = known.override() != Status.UNKNOWN ? known.override() : instance.override();
        boolean running = instance.status() == Status.UP || instance.status() == Status.OUT_OF_SERVICE;
        return hold(admit(
                instance.withStatus(running && override != Status.UNKNOWN ? override : instance.status(), override)));
    }

    /** Returns nothing if the client has to register again. */
    synchronized Optional<Instance> renew(Key key, long dirty) {
        return Optional.ofNullable(entries.get(key))
                .filter(entry -> entry.lease.lasts())
                .map(this::prolong)
                .filter(known -> (known.dirty() == 0 || dirty <= known.dirty()) && known.status() != Status.UNKNOWN);
    }

    /** A new holder takes the next version and not the time, so that a change of which it has yet to hear prevails. */
    private Instance prolong(Entry entry) {
        Lease lease = entry.lease;
        if (lease.holder().equals(self.get())) {
            confirm(entry, entry.history.after(nanoTime.getAsLong() - entry.since));
        } else {
            put(new Lease(lease.instance(), lease.version() + 1, self.get(), State.LASTING));
        }
        return lease.instance();
    }

    /** Makes an operator's change, which leaves the lease with its holder. Returns false if there is no lease. */
    synchronized boolean change(Key key, UnaryOperator<Instance> change) {
        Optional<Lease> known = find(key);
        known.ifPresent(lease -> {
            Instance changed = change.apply(lease.instance());
            if (!changed.equals(lease.instance())) {
                putNext(admit(changed), lease.holder(), State.LASTING);
            }
        });
        return known.isPresent();
    }

    /** Takes over the override of a copy on the legacy servers, with the status that has resulted there. */
    void followOverride(Instance copy) {
        change(
                copy.key(),
                known ->
                        known.override() == copy.override() ? known : known.withStatus(copy.status(), copy.override()));
    }

    /** Returns false if there is no lease. */
    synchronized boolean cancel(Key key) {
        Optional<Lease> known = find(key);
        known.ifPresent(lease -> putNext(lease.instance(), self.get(), State.CANCELLED));
        return known.isPresent();
    }

    /**
     * Takes over what the other agents know.
     *
     * @param others the leases of each agent that is alive, by its name
     */
    synchronized void merge(Map<String, List<Lease>> others) {
        // The end of an unknown lease is not taken over, or agents would pass it back and forth for ever. So ends come
        // last.
        others.forEach(
                (agent, leases) -> leases.stream().filter(Lease::lasts).forEach(lease -> mergeLasting(agent, lease)));
        others.forEach((agent, leases) ->
                leases.stream().filter(lease -> !lease.lasts()).forEach(this::mergeEnded));
    }

    private void mergeLasting(String agent, Lease theirs) {
        Entry mine = entries.get(theirs.key());
        if (mine == null || theirs.replaces(mine.lease)) {
            put(theirs);
        } else if (mine.lease.lasts()
                && mine.lease.holder().equals(agent)
                && theirs.holder().equals(agent)) {
            confirm(mine, RenewalHistory.UNKNOWN);
        }
    }

    private void mergeEnded(Lease theirs) {
        Entry mine = entries.get(theirs.key());
        if (mine == null || !theirs.replaces(mine.lease)) {
            return;
        }
        // An agent that was cut off from this one has let its copy expire, while the client was renewing here.
        boolean mistaken = theirs.state() == State.EXPIRED
                && mine.lease.lasts()
                && mine.lease.holder().equals(self.get())
                && !isOver(mine, mine.since);
        put(mistaken ? new Lease(mine.lease.instance(), theirs.version() + 1, self.get(), State.LASTING) : theirs);
    }

    /** Ends the leases that are over; must be called at least once a second. */
    synchronized void expire() {
        long now = nanoTime.getAsLong();
        if (now - lastCheck > PAUSE.toNanos()) {
            awakeSince = now; // clients could not renew meanwhile
        }
        lastCheck = now;
        for (Entry entry : List.copyOf(entries.values())) {
            Lease lease = entry.lease;
            if (lease.lasts() && isOver(entry, entry.since) && isOver(entry, awakeSince)) {
                put(new Lease(lease.instance(), lease.version(), lease.holder(), State.EXPIRED));
            }
        }
        List<Entry> ended = ended();
        for (int i = 0; i < ended.size(); i++) {
            if (i >= MAX_INSTANCES || now - ended.get(i).since > ENDED_STAY_FOR.toNanos()) {
                entries.remove(ended.get(i).lease.key());
                snapshot = null;
            }
        }
    }

    private boolean isOver(Entry entry, long since) {
        return nanoTime.getAsLong() - since >= entry.history.timeoutNanos(entry.lease.instance());
    }

    private Instance hold(Instance instance) {
        Entry entry = entries.get(instance.key());
        if (entry != null
                && entry.lease.equals(new Lease(instance, entry.lease.version(), self.get(), State.LASTING))) {
            confirm(entry, RenewalHistory.UNKNOWN); // it may be a new process
        } else {
            putNext(instance, self.get(), State.LASTING);
        }
        return instance;
    }

    private void confirm(Entry entry, RenewalHistory history) {
        entries.put(
                entry.lease.key(), new Entry(entry.lease, entry.proxied, entry.bytes, nanoTime.getAsLong(), history));
    }

    /** The clock orders the changes that agents make before they hear of each other's. */
    private void putNext(Instance instance, String holder, State state) {
        Entry entry = entries.get(instance.key());
        put(new Lease(
                instance, Math.max(clock.millis(), entry == null ? 0 : entry.lease.version() + 1), holder, state));
    }

    private void put(Lease lease) {
        ProxiedInstance proxied = lease.toProxied();
        entries.put(
                lease.key(), new Entry(lease, proxied, proxied.bytes(), nanoTime.getAsLong(), RenewalHistory.UNKNOWN));
        snapshot = null;
    }

    private Instance admit(Instance instance) {
        int size;
        try {
            ProxiedInstance proxied = new Lease(instance, clock.millis(), self.get(), State.LASTING).toProxied();
            size = proxied.bytes();
            if (size > MAX_INSTANCE_BYTES) {
                throw new RejectedRequestException(
                        HttpStatus.CONTENT_TOO_LARGE,
                        "An instance may take " + MAX_INSTANCE_BYTES + " bytes, but this one takes " + size);
            }
            permission.accept(proxied);
        } catch (IllegalArgumentException e) {
            throw RejectedRequestException.invalid(String.valueOf(e.getMessage()));
        }
        Entry old = entries.get(instance.key());
        int oldSize = old != null && old.lease.lasts() ? old.bytes : 0;
        IntSummaryStatistics used = entries.values().stream()
                .filter(entry -> entry.lease.lasts())
                .mapToInt(Entry::bytes)
                .summaryStatistics();
        boolean full = (oldSize == 0 && used.getCount() >= MAX_INSTANCES) || used.getSum() - oldSize + size > MAX_BYTES;
        if (full && (oldSize == 0 || size > oldSize + TOLERATED_GROWTH)) {
            throw new RejectedRequestException(
                    HttpStatus.INSUFFICIENT_STORAGE,
                    "The registry is full: it holds " + MAX_INSTANCES + " instances or " + MAX_BYTES + " bytes");
        }
        return instance;
    }
}
