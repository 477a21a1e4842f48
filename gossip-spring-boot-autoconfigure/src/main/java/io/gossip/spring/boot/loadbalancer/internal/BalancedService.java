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
     * What was derived from one list of members and one {@link #version}.
     *
     * @param believesErrors false if most instances report errors, which then have a common cause
     */
    private record State(List<ServiceInstance> members, long version, boolean believesErrors, AvoidanceLog log) {}

    private final String name;
    private final GossipProperties.Loadbalancer settings;
    private final Connectivity connectivity;
    private final Supplier<List<ServiceInstance>> members;
    private final LongSupplier nanoTime;
    private final SickInstances sick;
    private final Ranking ofSuppliers;
    private final Ranking ofBalancer;
    private final AtomicReference<State> state;
    private final LongAdder repeated = new LongAdder();

    BalancedService(
            String name,
            GossipProperties.Loadbalancer settings,
            Connectivity connectivity,
            Supplier<List<ServiceInstance>> members,
            LongSupplier nanoTime) {
        this.name = name;
        this.settings = settings;
        this.connectivity = connectivity;
        this.members = members;
        this.nanoTime = nanoTime;
        this.sick = new SickInstances(() -> ThreadLocalRandom.current().nextDouble(), nanoTime.getAsLong());
        Ranking alive = new Ranking(
                connectivity::isRefusing, settings.avoidSuspected() ? PreferredInstances::isSuspected : any -> false);
        this.ofSuppliers = alive.withUnwell(this::isUnhealthy);
        this.ofBalancer = alive.withUnwell(instance -> isUnhealthy(instance)
                || sick.reason(Address.of(instance)) != null
                || (settings.useWeights() && SelfReport.of(instance).weight() == 0));
        this.state = new AtomicReference<>(new State(List.of(), 0, true, new AvoidanceLog(name, Map.of(), false)));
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
     * @return its results change only with the instances or the {@link #version}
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
    public long version() {
        sick.tick(nanoTime);
        long version = connectivity.version() + sick.version();
        List<ServiceInstance> listed = members.get();
        State known = state();
        if (known.version != version || known.members != listed) {
            update(known, listed, version);
        }
        return version;
    }

    /**
     * Creates the turns of a load balancer that asks {@link #admits}. Without one no instance counts as sick, because
     * nothing would avoid it.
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
                : new Turns<>(counter, sick::order, any -> SelfReport.of(any).warmth(), SelfReport.NONE.warmth());
    }

    private static double weightedShare(ServiceInstance instance) {
        SelfReport report = SelfReport.of(instance);
        return (double) report.weight() * report.warmth();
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
        SelfReport report = SelfReport.of(instance);
        if ((report.unhealthy() && !sick.isPaused())
                || (report.weight() == 0 && settings.useWeights() && !hasSession)) {
            return false;
        }
        int pool = 31
                        * (31 * Hints.of(instance).hashCode()
                                + Address.of(offered.get(0)).hashCode())
                + offered.size();
        boolean reportsErrors = report.failing() && state().believesErrors;
        return sick.admits(Address.of(instance), pool, idempotent, reportsErrors, nanoTime.getAsLong()) || hasSession;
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
            version(); // logs a verdict even if this was the last call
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
        version();
        return state().log.avoided().values();
    }

    private State state() {
        return Objects.requireNonNull(state.get());
    }

    private boolean isUnhealthy(ServiceInstance instance) {
        return !sick.isPaused() && SelfReport.of(instance).unhealthy();
    }

    private void update(State known, List<ServiceInstance> listed, long version) {
        Set<Address> removed = new HashSet<>(addresses(known.members));
        removed.removeAll(addresses(listed));
        removed.forEach(address -> sick.forget(address, nanoTime.getAsLong()));

        List<SelfReport> reports = listed.stream()
                .map(SelfReport::of)
                .filter(report -> !report.hintedOnly() && !(settings.useWeights() && report.weight() == 0))
                .toList();
        int unhealthy = count(reports, SelfReport::unhealthy);
        sick.listed(reports.size(), unhealthy < reports.size() ? unhealthy : 0);

        AvoidanceLog log = known.log.with(reasons(listed), sick.isPaused());
        boolean believesErrors = count(reports, SelfReport::failing) <= reports.size() / 2;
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
            if (connectivity.isRefusing(instance)) {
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

    private static int count(List<SelfReport> reports, Predicate<SelfReport> matches) {
        return (int) reports.stream().filter(matches).count();
    }
}
