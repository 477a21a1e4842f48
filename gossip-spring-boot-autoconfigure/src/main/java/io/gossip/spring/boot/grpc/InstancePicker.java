package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.grpc.Connection.Stage;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.Keys;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import io.gossip.spring.boot.loadbalancer.internal.choice.Chooser;
import io.gossip.spring.boot.loadbalancer.internal.choice.Chooser.Call;
import io.gossip.spring.boot.loadbalancer.internal.choice.Chooser.Choice;
import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.PickSubchannelArgs;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.Metadata;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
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

    /** gRPC adds this to the metadata of a retry, and of a hedged attempt. */
    private static final Metadata.Key<String> EARLIER_ATTEMPTS =
            Metadata.Key.of("grpc-previous-rpc-attempts", Metadata.ASCII_STRING_MARSHALLER);

    private static final Pattern COUNT = Pattern.compile("\\d{1,2}");

    private record Seen(Stage stage, SubchannelPicker picker) {}

    private final BalancedService service;
    private final Chooser chooser;
    private final Consumer<Metadata> onCall;
    private final Metadata.@Nullable Key<String> keyHeader;
    private final List<ServiceInstance> all;
    private final IdentityHashMap<ServiceInstance, Seen> connections = new IdentityHashMap<>();

    /** Empty while calls without a key wait or fail. */
    private final List<ServiceInstance> ready;

    /** Makes those calls wait, or tells them why they fail. */
    private final SubchannelPicker notReady;

    private final Ranking forKeys;

    /**
     * @param all not empty
     * @param onCall gets the metadata of each call that begins, and may add to it
     */
    InstancePicker(
            BalancedService service,
            Chooser chooser,
            List<ServiceInstance> all,
            Function<ServiceInstance, Connection> connectionTo,
            Consumer<Metadata> onCall) {
        this.service = service;
        this.chooser = chooser;
        this.all = all;
        this.onCall = onCall;
        String header = service.keyHeader();
        keyHeader = header == null ? null : Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER);
        for (ServiceInstance instance : all) {
            Connection connection = connectionTo.apply(instance);
            connections.put(instance, new Seen(connection.stage(), connection.picker()));
        }
        service.refresh();
        boolean waits = !hasGood(Stage.READY) && hasGood(Stage.OPENING);
        ready = waits
                ? List.of()
                : service.alive()
                        .best(all.stream()
                                .filter(any -> of(any).stage == Stage.READY)
                                .toList());
        notReady = connections.values().stream()
                .filter(any -> any.stage != Stage.READY)
                .min(Comparator.comparing(Seen::stage))
                .orElse(of(all.get(0)))
                .picker;
        forKeys = service.alive().barring(any -> of(any).stage.isUnreachable());
    }

    private boolean hasGood(Stage stage) {
        return all.stream()
                .anyMatch(any -> of(any).stage == stage && !service.ranking().avoids(any));
    }

    private Seen of(ServiceInstance instance) {
        return Objects.requireNonNull(connections.get(instance));
    }

    @Override
    public PickResult pickSubchannel(PickSubchannelArgs call) {
        service.refresh();
        String key = keyOf(call.getHeaders());
        ServiceInstance owner = key == null ? null : owner(key, earlierAttempts(call.getHeaders()));
        if (owner == null && ready.isEmpty()) {
            return notReady.pickSubchannel(call);
        }
        ServiceInstance instance = owner != null ? owner : next();
        PickResult result = of(instance).picker.pickSubchannel(call);
        Subchannel subchannel = result.getSubchannel();
        return subchannel == null
                ? result
                : PickResult.withSubchannel(
                        subchannel,
                        new CallRecorder(service, instance, call.getMethodDescriptor(), key != null, onCall));
    }

    /** gRPC does not say which calls could be repeated, so any call may be a trial. */
    private ServiceInstance next() {
        Choice choice = chooser.choose(ready, new Call(service.ranking(), null, true, false));
        return choice != null
                ? choice.given(List.of())
                : chooser.oneOf(service.ranking().best(ready), null);
    }

    /** Each further attempt of a call goes to the next substitute, and after the last one to the owner again. */
    private @Nullable ServiceInstance owner(String key, int earlierAttempts) {
        Set<InstanceAddress> tried = new HashSet<>();
        while (true) {
            Choice choice = chooser.choose(all, new Call(forKeys.after(tried), key, true, false));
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
        Iterable<String> values = keyHeader == null ? null : call.getAll(keyHeader);
        return values == null ? null : Keys.in(values.iterator().next());
    }

    /** An application may pass on the metadata of its own caller, so the value can be any text. */
    private static int earlierAttempts(Metadata call) {
        String count = call.get(EARLIER_ATTEMPTS);
        return count != null && COUNT.matcher(count).matches() ? Integer.parseInt(count) : 0;
    }
}
