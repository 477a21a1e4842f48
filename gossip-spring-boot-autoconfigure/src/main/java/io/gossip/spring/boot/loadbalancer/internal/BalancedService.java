package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.serf.internal.CallReport;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.discovery.PreferredInstances;
import io.gossip.spring.boot.internal.AvoidedInstances.Avoided;
import io.gossip.spring.boot.internal.ImportedService;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.internal.ServiceSettings;
import io.gossip.spring.boot.internal.calls.CallCounter;
import io.gossip.spring.boot.internal.calls.CalledServices;
import io.gossip.spring.boot.loadbalancer.internal.sickness.AvoidanceDecision;
import io.gossip.spring.boot.loadbalancer.internal.sickness.MoveReason;
import io.gossip.spring.boot.loadbalancer.internal.sickness.OutlierDetector;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;

/**
 * All that this application knows about the instances of one service: what the cluster says, what they
 * {@linkplain SelfReport say themselves}, and {@linkplain OutlierDetector how its own calls have ended}. Takes no lock.
 */
public final class BalancedService {

    /** The log for one list of members, one decision and one version of the refusals. */
    private record LogSnapshot(
            List<ServiceInstance> members,
            AvoidanceDecision<InstanceAddress> decision,
            long refusals,
            AvoidanceLog log) {}

    private final ServiceName name;
    private final GossipProperties.Loadbalancer settings;
    private final @Nullable Connectivity connectivity;
    private final Supplier<List<ServiceInstance>> members;
    private final OutlierDetector<InstanceAddress> detector;
    private final Zones zones;
    private final @Nullable Failover failover;
    private final IneffectiveSettings ineffective = new IneffectiveSettings(this);
    private final CompletableFuture<Boolean> exists = new CompletableFuture<>();
    private final @Nullable String keyHeader;
    private final Ranking alive;
    private final Ranking ranking;
    private final AtomicReference<LogSnapshot> state;
    private final ListCache<Map<InstanceAddress, ServiceInstance>> byAddress = new ListCache<>(
            all -> all.stream().collect(Collectors.toMap(InstanceAddress::of, any -> any, (first, other) -> first)));
    private final LongAdder repeated = new LongAdder();
    private final CallCounter counter = new CallCounter(System::nanoTime);
    private volatile boolean moved;
    private volatile Map<InstanceAddress, ServiceInstance> aliases = Map.of();

    /**
     * @param connectivity null for a client that finds out by itself which instances refuse connections
     * @param members returns the instances; the same list until one changes
     * @param failover null if the service has no fallback
     */
    public BalancedService(
            ServiceName name,
            GossipProperties.Loadbalancer settings,
            @Nullable Connectivity connectivity,
            Supplier<List<ServiceInstance>> members,
            OutlierDetector<InstanceAddress> detector,
            Zones zones,
            @Nullable Failover failover) {
        this.name = name;
        this.settings = settings;
        this.connectivity = connectivity;
        this.members = members;
        this.detector = detector;
        this.zones = zones;
        this.failover = failover;
        this.keyHeader = ServiceSettings.find(name.called(), settings.keyHeaders());
        this.alive = new Ranking(this::isRefusing, this::mayBeDead, any -> false);
        this.ranking = new Ranking(this::isRefusing, this::mayBeDead, any -> isDrained(any) || isSick(any));
        this.state = new AtomicReference<>(new LogSnapshot(
                List.of(), detector.decision(), 0, new AvoidanceLog(name.toString(), Map.of(), Set.of())));
    }

    public ServiceName name() {
        return name;
    }

    public GossipProperties.Loadbalancer settings() {
        return settings;
    }

    /** Null if the service has no fallback. */
    public @Nullable Failover failover() {
        return failover;
    }

    public IneffectiveSettings ineffective() {
        return ineffective;
    }

    /** Notes that the name is that of a service, and not just any text from a request. */
    void noteThatItExists() {
        if (!exists.isDone()) {
            exists.complete(true);
        }
    }

    void whenItExists(Runnable task) {
        var unused = exists.thenRun(task);
    }

    /** Notes that a call goes to an instance. */
    public void called(ServiceInstance instance, boolean hasKey) {
        noteThatItExists();
        zones.called(instance);
        ineffective.called(hasKey);
    }

    public OutlierDetector<InstanceAddress> detector() {
        return detector;
    }

    public CallCounter counter() {
        return counter;
    }

    public Zones zones() {
        return zones;
    }

    /** The header with the key of a call; null if the service is not routed by key. */
    public @Nullable String keyHeader() {
        return keyHeader;
    }

    /** The key of an HTTP call; null if it has none. */
    public @Nullable String keyOf(@Nullable Request<?> request) {
        if (keyHeader == null) {
            return null;
        }
        RequestData call = Attempts.dataOf(request);
        return call == null || call.getHeaders() == null
                ? null
                : KeyRouting.in(call.getHeaders().getFirst(keyHeader));
    }

    /** Whether the load balancer needs the instances of all zones for a call. One of the application never does. */
    public boolean choosesAmongAllZones(@Nullable Request<?> request) {
        return moved && (zones.isBounded() || keyOf(request) != null);
    }

    /** The instances that the members offer; the same object until they change. */
    public List<ServiceInstance> listed() {
        return members.get();
    }

    /** The ranking that ignores sickness. */
    public Ranking alive() {
        return alive;
    }

    /** The ranking for first attempts. */
    public Ranking ranking() {
        return ranking;
    }

    /**
     * The instances to offer to any load balancer. One that does not move calls must not see the unhealthy ones.
     *
     * @return changes only with the instances or the result of {@link #refresh}
     */
    public List<ServiceInstance> offered(List<ServiceInstance> all) {
        return (moved ? alive : ranking).best(all);
    }

    /** Brings the knowledge up to date, logs what has changed, and returns the same object until something does. */
    @SuppressWarnings("ReferenceEquality") // lists and decisions stay the same objects until they change
    public Object refresh() {
        LogSnapshot known = state();
        List<ServiceInstance> listed = members.get();
        if (known.members != listed) {
            if (!listed.isEmpty()) {
                noteThatItExists();
            }
            detector.list(() -> members.get().stream()
                    .collect(Collectors.toMap(InstanceAddress::of, SelfReport::of, (first, other) -> first)));
        }
        AvoidanceDecision<InstanceAddress> decision = detector.decision();
        long refusals = connectivity == null ? 0 : connectivity.version();
        if (known.members == listed && known.decision == decision && known.refusals == refusals) {
            return known;
        }
        AvoidanceLog log = known.log.with(reasons(listed, decision), decision.paused());
        LogSnapshot next = new LogSnapshot(listed, decision, refusals, log);
        if (state.compareAndSet(known, next)) {
            log.writeChangesSince(
                    known.log,
                    address -> byAddress.of(known.members).containsKey(address)
                            && !byAddress.of(listed).containsKey(address));
            return next;
        }
        return refresh();
    }

    /** Notes that the client moves calls away from sick instances as the detector demands. */
    public void startMovingCalls() {
        moved = true;
        if (settings.avoidSick() && settings.avoidSickExcept().stream().noneMatch(name.called()::equalsIgnoreCase)) {
            detector.start();
        }
    }

    /** Notes the addresses under which another registry lists the cluster's instances, such as their host names. */
    public void aliases(Map<InstanceAddress, ServiceInstance> current) {
        aliases = current;
    }

    /** The cluster's instance if a load balancer has chosen it by an alias, and otherwise the instance itself. */
    public ServiceInstance resolveAlias(ServiceInstance chosen) {
        return chosen instanceof GossipServiceInstance
                ? chosen
                : aliases.getOrDefault(InstanceAddress.of(chosen), chosen);
    }

    /** An instance as its member offers it, if there is one. The WebMVC gateway reports objects of its own. */
    public ServiceInstance asListed(ServiceInstance instance) {
        return instance instanceof GossipServiceInstance
                ? instance
                : byAddress.of(members.get()).getOrDefault(InstanceAddress.of(instance), instance);
    }

    /**
     * A list of an application's suppliers, as it is now. A supplier may change its list in place, and one that prefers the same
     * instance keeps that instance's first object, with outdated reports.
     */
    public List<ServiceInstance> current(List<ServiceInstance> supplied) {
        List<ServiceInstance> copy = List.copyOf(supplied);
        ServiceInstance listed =
                copy.size() == 1 ? byAddress.of(members.get()).get(InstanceAddress.of(copy.get(0))) : null;
        return listed != null && listed.equals(copy.get(0)) ? List.of(listed) : copy;
    }

    /** Whether an instance may work, but is suspected, unhealthy or stale, or has the weight 0. */
    public boolean isDoubtful(ServiceInstance instance) {
        return mayBeDead(instance) || SelfReport.isUnhealthy(instance) || isDrained(instance);
    }

    /** A stale instance is to another cluster what a suspected one is to this one. */
    private boolean mayBeDead(ServiceInstance instance) {
        Map<String, String> metadata = instance.getMetadata();
        return (settings.avoidSuspected() && PreferredInstances.isSuspected(instance))
                || (metadata != null && ImportedService.isStale(metadata));
    }

    /** Whether an instance asks for no calls. */
    public boolean isDrained(ServiceInstance instance) {
        return settings.useWeights() && SelfReport.weightOf(instance) == 0;
    }

    /** Whether an instance is avoided for its results or its health check. */
    public boolean isSick(ServiceInstance instance) {
        return detector.decision().avoided().containsKey(InstanceAddress.of(instance));
    }

    /**
     * Records that an attempt of a call begins. A key whose calls fail or are slow would do so at any instance, so it
     * must not speak against its owner.
     */
    public void started(ServiceInstance instance, Object call, boolean hasKey) {
        noteThatItExists();
        counter.begin(call);
        if (!hasKey) {
            detector.started(InstanceAddress.of(instance), call);
        }
    }

    /** Records that a call has ended, and logs a verdict even if this was the last call. */
    public void ended(Object call, Outcome outcome) {
        counter.end(call, outcome);
        detector.ended(call, outcome);
        if (outcome != Outcome.SUCCEEDED) {
            refresh();
        }
    }

    /** Counts that a call is sent again because an instance refused it. */
    public void countRepeatedCall() {
        repeated.increment();
    }

    public long repeatedCalls() {
        return repeated.sum();
    }

    /** The rows of this service and its fallback for the cluster page. */
    Stream<CallReport.Row> calls() {
        if (name.fallback()) {
            return Stream.empty();
        }
        CallReport.Row counted = counter.row(name.called(), name.grpc(), "", avoided());
        CallReport.Row own = exists.isDone() ? counted : CalledServices.unknown(counted);
        if (failover == null) {
            return Stream.of(own);
        }
        BalancedService other = failover.fallback();
        return Stream.of(own, other.counter.row(failover.fallbackName(), name.grpc(), name.called(), other.avoided()));
    }

    /** The instances that calls avoid now. */
    public Collection<Avoided> avoided() {
        refresh();
        return state().log.avoided().values();
    }

    private LogSnapshot state() {
        return Objects.requireNonNull(state.get());
    }

    private boolean isRefusing(ServiceInstance instance) {
        return connectivity != null && connectivity.isRefusing(instance);
    }

    private Map<InstanceAddress, MoveReason> reasons(
            List<ServiceInstance> listed, AvoidanceDecision<InstanceAddress> decision) {
        Map<InstanceAddress, MoveReason> reasons = new HashMap<>(decision.avoided());
        List<ServiceInstance> best = alive.best(listed);
        boolean failsOver = best.stream().allMatch(alive::avoids) && failover != null;
        Set<InstanceAddress> used =
                failsOver ? Set.of() : best.stream().map(InstanceAddress::of).collect(Collectors.toSet());
        for (ServiceInstance instance : listed) {
            InstanceAddress address = InstanceAddress.of(instance);
            if (!used.contains(address)) {
                reasons.put(address, isRefusing(instance) ? MoveReason.REFUSING : MoveReason.SUSPECTED);
            } else if (reasons.containsKey(address) && SelfReport.isUnhealthy(instance)) {
                reasons.put(address, MoveReason.UNHEALTHY);
            }
        }
        return reasons;
    }
}
