package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.PreferredInstances;
import io.gossip.spring.boot.internal.AvoidedInstances.Avoided;
import io.gossip.spring.boot.internal.SelfReport;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.cloud.client.ServiceInstance;

/**
 * All that this application knows about the instances of one service: what the cluster says, what they
 * {@linkplain SelfReport say themselves}, and {@linkplain SickInstances how its own calls have ended}. Takes no lock.
 */
public final class BalancedService {

    /**
     * What was derived from one list of members and one version.
     *
     * @param believesErrors whether reports of errors count; not if most instances report them, which then have a common cause
     */
    private record State(List<ServiceInstance> members, long version, boolean believesErrors, AvoidanceLog log) {}

    private final String name;
    private final GossipProperties.Loadbalancer settings;
    private final Predicate<ServiceInstance> refusing;
    private final LongSupplier versionOfRefusing;
    private final Supplier<List<ServiceInstance>> members;
    private final LongSupplier nanoTime;
    private final SickInstances sick;
    private final Ranking ofSuppliers;
    private final Ranking ofBalancer;
    private final AtomicReference<State> state;
    private final LongAdder repeated = new LongAdder();

    /**
     * Creates the knowledge of a client that finds out by itself which instances refuse connections.
     *
     * @param name the name of the service in the log
     * @param settings what to avoid
     * @param members returns the instances; the same list until one changes
     * @param nanoTime the clock
     */
    public BalancedService(
            String name,
            GossipProperties.Loadbalancer settings,
            Supplier<List<ServiceInstance>> members,
            LongSupplier nanoTime) {
        this(name, settings, any -> false, () -> 0, members, nanoTime);
    }

    BalancedService(
            String name,
            GossipProperties.Loadbalancer settings,
            Connectivity connectivity,
            Supplier<List<ServiceInstance>> members,
            LongSupplier nanoTime) {
        this(name, settings, connectivity::isRefusing, connectivity::version, members, nanoTime);
    }

    private BalancedService(
            String name,
            GossipProperties.Loadbalancer settings,
            Predicate<ServiceInstance> refusing,
            LongSupplier versionOfRefusing,
            Supplier<List<ServiceInstance>> members,
            LongSupplier nanoTime) {
        this.name = name;
        this.settings = settings;
        this.refusing = refusing;
        this.versionOfRefusing = versionOfRefusing;
        this.members = members;
        this.nanoTime = nanoTime;
        this.sick = new SickInstances(() -> ThreadLocalRandom.current().nextDouble(), nanoTime.getAsLong());
        Ranking alive =
                new Ranking(refusing, settings.avoidSuspected() ? PreferredInstances::isSuspected : any -> false);
        this.ofSuppliers = alive.withUnwell(this::isUnhealthy);
        this.ofBalancer =
                alive.withUnwell(instance -> isUnhealthy(instance) || isDrained(instance) || isSick(instance));
        this.state = new AtomicReference<>(
                new State(List.of(), 0, settings.avoidSick(), new AvoidanceLog(name, Map.of(), false)));
    }

    /**
     * The name of the service.
     *
     * @return as the application calls it
     */
    public String name() {
        return name;
    }

    /**
     * The ranking for a list that any load balancer may choose from. It keeps sick instances, which need trial calls.
     *
     * @return its results change only with the instances or the result of {@link #refresh}
     */
    public Ranking rankingOfSuppliers() {
        return ofSuppliers;
    }

    /**
     * The ranking that also avoids sick instances.
     *
     * @return the ranking for first attempts
     */
    public Ranking ranking() {
        return ofBalancer;
    }

    /**
     * Brings the knowledge up to date, and logs what has changed.
     *
     * @return a number that changes whenever a ranking may judge the same instance differently
     */
    @SuppressWarnings("ReferenceEquality") // a list stays the same object until an instance changes
    public long refresh() {
        sick.tick(nanoTime);
        long version = versionOfRefusing.getAsLong() + sick.version();
        List<ServiceInstance> listed = members.get();
        State known = state();
        if (known.version != version || known.members != listed) {
            update(known, listed, version);
        }
        return version;
    }

    /**
     * Creates the turns of a load balancer that asks {@link #admits}. Without them an instance counts as sick only
     * if it reports errors: a fixed order of turns may give one instance all the calls that fail or are slow anywhere.
     *
     * @param counter returns the number of the next turn
     * @param weighted whether the lists already repeat each instance according to its weight
     * @return turns that follow weights and warm-ups
     */
    public Turns<ServiceInstance> turns(IntSupplier counter, boolean weighted) {
        if (settings.avoidSick()) {
            sick.startJudging();
        }
        return settings.useWeights() && !weighted
                ? new Turns<>(counter, sick::order, BalancedService::weightedShare, Double.POSITIVE_INFINITY)
                : new Turns<>(counter, sick::order, SelfReport::warmthOf, SelfReport.NONE.warmth());
    }

    private static double weightedShare(ServiceInstance instance) {
        return (double) SelfReport.weightOf(instance) * SelfReport.warmthOf(instance);
    }

    /**
     * Whether an instance whose turn it is gets the call, as far as its health and weight are concerned.
     *
     * @param instance an instance of any registry
     * @param offered the instances that the suppliers offer for the call
     * @param idempotent whether the call suits as a trial
     * @param hasSession whether the instance holds the caller's session, which other users' calls must not end
     * @return true if it is well, or if this call is its trial
     */
    public boolean admits(
            ServiceInstance instance, List<ServiceInstance> offered, boolean idempotent, boolean hasSession) {
        if (isUnhealthy(instance) || (isDrained(instance) && !hasSession)) {
            return false;
        }
        int pool = 31
                        * (31 * Hints.of(instance).hashCode()
                                + Address.of(offered.get(0)).hashCode())
                + offered.size();
        boolean reportsErrors = SelfReport.isFailing(instance) && state().believesErrors;
        return sick.admits(Address.of(instance), pool, idempotent, reportsErrors, nanoTime.getAsLong()) || hasSession;
    }

    /**
     * Whether an instance gets only trial calls.
     *
     * @param instance an instance of any registry
     * @return true if the results of its calls speak against it
     */
    public boolean isSick(ServiceInstance instance) {
        return sick.reason(Address.of(instance)) != null;
    }

    /**
     * Records that a call begins.
     *
     * @param instance the instance that gets it
     * @param call any object that stands for the call until it ends; it is not kept
     */
    public void started(ServiceInstance instance, Object call) {
        sick.started(Address.of(instance), System.identityHashCode(call), nanoTime.getAsLong());
    }

    /**
     * Records that a call has ended. A call may also be abandoned without this.
     *
     * @param instance as for {@link #started}
     * @param call as for {@link #started}
     * @param outcome how it has ended
     */
    public void ended(ServiceInstance instance, Object call, Outcome outcome) {
        sick.ended(Address.of(instance), System.identityHashCode(call), outcome, nanoTime.getAsLong());
        if (outcome == Outcome.FAILED) {
            refresh(); // logs a verdict even if this was the last call
        }
    }

    /** Counts that a call is sent again because an instance refused it. */
    public void countRepeatedCall() {
        repeated.increment();
    }

    /**
     * How often calls were sent again.
     *
     * @return the number since the start
     */
    public long repeatedCalls() {
        return repeated.sum();
    }

    /**
     * The instances that calls avoid now.
     *
     * @return unmodifiable
     */
    public Collection<Avoided> avoided() {
        refresh();
        return state().log.avoided().values();
    }

    private State state() {
        return Objects.requireNonNull(state.get());
    }

    private boolean isUnhealthy(ServiceInstance instance) {
        return !sick.isPaused() && SelfReport.isUnhealthy(instance);
    }

    private boolean isDrained(ServiceInstance instance) {
        return settings.useWeights() && SelfReport.weightOf(instance) == 0;
    }

    private void update(State known, List<ServiceInstance> listed, long version) {
        Set<Address> removed = new HashSet<>(addresses(known.members));
        removed.removeAll(addresses(listed));
        removed.forEach(address -> sick.forget(address, nanoTime.getAsLong()));

        List<ServiceInstance> sharing = listed.stream()
                .filter(instance -> !SelfReport.isHintedOnly(instance) && !isDrained(instance))
                .toList();
        int unhealthy = count(sharing, SelfReport::isUnhealthy);
        sick.listed(sharing.size(), unhealthy < sharing.size() ? unhealthy : 0);
        AvoidanceLog log = known.log.with(reasons(listed), sick.isPaused());
        boolean believesErrors = settings.avoidSick() && count(sharing, SelfReport::isFailing) <= sharing.size() / 2;
        if (state.compareAndSet(known, new State(listed, version, believesErrors, log))) {
            log.writeChangesSince(known.log, removed::contains);
        }
    }

    private Map<Address, Reason> reasons(List<ServiceInstance> listed) {
        Map<Address, Reason> reasons = sick.all();
        Set<Address> used = addresses(ofSuppliers.best(listed));
        for (ServiceInstance instance : listed) {
            Address address = Address.of(instance);
            if (used.contains(address)) {
                continue;
            }
            if (refusing.test(instance)) {
                reasons.put(address, Reason.REFUSING);
            } else if (isUnhealthy(instance)) {
                reasons.put(address, Reason.UNHEALTHY);
            } else if (PreferredInstances.isSuspected(instance)) {
                reasons.put(address, Reason.SUSPECTED);
            }
        }
        return reasons;
    }

    private static Set<Address> addresses(List<ServiceInstance> instances) {
        return instances.stream().map(Address::of).collect(Collectors.toSet());
    }

    private static int count(List<ServiceInstance> instances, Predicate<ServiceInstance> matches) {
        return (int) instances.stream().filter(matches).count();
    }
}
