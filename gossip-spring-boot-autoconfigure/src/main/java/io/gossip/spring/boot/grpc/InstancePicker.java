package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.grpc.Connection.Stage;
import io.gossip.spring.boot.grpc.Connection.SubchannelState;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.KeyRouting;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import io.gossip.spring.boot.loadbalancer.internal.choice.Chooser;
import io.gossip.spring.boot.loadbalancer.internal.choice.Chooser.Call;
import io.gossip.spring.boot.loadbalancer.internal.choice.Chooser.Choice;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer.FixedResultPicker;
import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.PickSubchannelArgs;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Asks the {@link Chooser} for each call to a service or to its fallback, with the states that the connections had at one moment. A key
 * waits while its owner is being connected, or the first calls would all go to the instance that answers first. Other calls take the
 * connections that are ready, as with {@code round_robin}.
 *
 * <p>A server that passes on the metadata of an incoming call should leave out {@code grpc-previous-rpc-attempts}, or
 * its first attempt counts as a retry and skips the owner.
 */
final class InstancePicker extends SubchannelPicker {

    private static final Pattern COUNT = Pattern.compile("\\d{1,2}");

    /** What outlasts the pickers of a service in one channel. */
    record Target(BalancedService service, Chooser chooser, Metadata.@Nullable Key<String> keyHeader) {

        static Target of(BalancedService service) {
            service.startMovingCalls();
            String name = service.keyHeader();
            Metadata.Key<String> header = name == null ? null : Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
            return new Target(service, new Chooser(service, Chooser.roundRobin(), false), header);
        }
    }

    private final BalancedService service;
    private final Target target;
    private final Consumer<Metadata> onCall;
    private final List<ServiceInstance> all;
    private final IdentityHashMap<ServiceInstance, SubchannelState> connections = new IdentityHashMap<>();

    /** Empty while calls without a key wait or fail. */
    private final List<ServiceInstance> ready;

    /** Makes those calls wait, or tells them why they fail. */
    private final SubchannelPicker notReady;

    /**
     * @param connectionTo returns the state of the connection to an address, and opens it if there is none
     * @param onCall gets the metadata of each call that begins, and may add to it
     */
    InstancePicker(
            Target target,
            Map<ServiceInstance, EquivalentAddressGroup> addresses,
            Function<EquivalentAddressGroup, SubchannelState> connectionTo,
            Consumer<Metadata> onCall) {
        this.service = target.service;
        this.target = target;
        this.all = List.copyOf(addresses.keySet());
        this.onCall = onCall;
        addresses.forEach((instance, address) -> connections.put(instance, connectionTo.apply(address)));
        service.refresh();
        boolean waits = !hasGood(Stage.READY) && hasGood(Stage.OPENING);
        ready = waits ? List.of() : service.alive().best(at(Stage.READY).toList());
        notReady = connections.values().stream()
                .filter(any -> any.stage() != Stage.READY)
                .min(Comparator.comparing(SubchannelState::stage))
                .map(SubchannelState::picker)
                .orElseGet(() -> new FixedResultPicker(PickResult.withError(Status.UNAVAILABLE.withDescription(
                        "No instance of the service '" + service.name().called() + "' is known"))));
    }

    ConnectivityState state() {
        if (at(Stage.FAILED).count() == all.size()) {
            return ConnectivityState.TRANSIENT_FAILURE;
        }
        return at(Stage.READY).findAny().isPresent() ? ConnectivityState.READY : ConnectivityState.CONNECTING;
    }

    /** Whether an instance is one of this picker's, and its connection is at a worse stage than this one. */
    boolean isWorseThan(Stage stage, ServiceInstance instance) {
        return connections.containsKey(instance) && of(instance).stage().compareTo(stage) > 0;
    }

    private boolean hasGood(Stage stage) {
        return !at(stage).allMatch(service.ranking()::avoids);
    }

    private Stream<ServiceInstance> at(Stage stage) {
        return all.stream().filter(any -> of(any).stage() == stage);
    }

    private SubchannelState of(ServiceInstance instance) {
        return Objects.requireNonNull(connections.get(instance));
    }

    @Override
    public PickResult pickSubchannel(PickSubchannelArgs call) {
        service.refresh();
        String key = keyOf(call.getHeaders());
        ServiceInstance owner = key == null || all.isEmpty() ? null : owner(key, earlierAttempts(call.getHeaders()));
        if (owner == null && ready.isEmpty()) {
            PickResult result = notReady.pickSubchannel(call);
            if (!result.getStatus().isOk() && !call.getCallOptions().isWaitForReady()) {
                service.ended(call, Outcome.UNSENT);
            }
            return result;
        }
        ServiceInstance instance = owner != null ? owner : next();
        PickResult result = of(instance).picker().pickSubchannel(call);
        Subchannel subchannel = result.getSubchannel();
        return subchannel == null
                ? result
                : PickResult.withSubchannel(
                        subchannel,
                        new CallRecorder(service, instance, call.getMethodDescriptor(), key != null, onCall));
    }

    /** gRPC does not say which calls could be repeated, so any call may be a trial. */
    private ServiceInstance next() {
        Call call = new Call(service.ranking(), null, true, false);
        Choice choice = target.chooser.choose(ready, call);
        if (choice == null) {
            return target.chooser.oneOf(service.ranking().best(ready), null);
        }
        return choice.leaves() == null ? choice.instance() : target.chooser.leave(choice, ready, call, List.of());
    }

    /** Each further attempt of a call goes to the next substitute, and after the last one to the owner again. */
    private @Nullable ServiceInstance owner(String key, int earlierAttempts) {
        Set<InstanceAddress> tried = new HashSet<>();
        while (true) {
            Ranking ranking = service.alive().after(tried, any -> isWorseThan(Stage.SLOW, any));
            Choice choice = target.chooser.choose(all, new Call(ranking, key, true, false));
            if (choice == null) {
                return tried.isEmpty() ? null : owner(key, earlierAttempts % tried.size());
            }
            if (tried.size() == earlierAttempts) {
                return choice.instance();
            }
            tried.add(InstanceAddress.of(choice.instance()));
        }
    }

    /** Of several values the first counts, as in HTTP. */
    private @Nullable String keyOf(Metadata call) {
        Iterable<String> values = target.keyHeader == null ? null : call.getAll(target.keyHeader);
        return values == null ? null : KeyRouting.in(values.iterator().next());
    }

    /** An application may pass on the metadata of its own caller, so the value can be any text. */
    private static int earlierAttempts(Metadata call) {
        String count = call.get(HedgeWatch.EARLIER_ATTEMPTS);
        return count != null && COUNT.matcher(count).matches() ? Integer.parseInt(count) : 0;
    }
}
