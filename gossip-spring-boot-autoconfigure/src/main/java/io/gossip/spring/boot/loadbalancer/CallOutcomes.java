package io.gossip.spring.boot.loadbalancer;

import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.loadbalancer.internal.Address;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

/**
 * Learns from every balanced call, of any client. After any connection failure, the node probes the member at once. Any
 * response shows that the instance is alive, even an error.
 */
final class CallOutcomes implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

    private final Connectivity connectivity;
    private final Function<String, List<ServiceInstance>> members;
    private final Consumer<String> probe;
    private final Map<String, ListCache<Map<Address, ServiceInstance>>> byService = new ConcurrentHashMap<>();

    /**
     * Creates the listener.
     *
     * @param connectivity keeps what is learned
     * @param members returns the instances of a service that members of the cluster offer
     * @param probe probes the member with the given name; called for each failure
     */
    CallOutcomes(Connectivity connectivity, Function<String, List<ServiceInstance>> members, Consumer<String> probe) {
        this.connectivity = connectivity;
        this.members = members;
        this.probe = probe;
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> chosen) {
        ServiceInstance instance = chosen.getServer();
        if (instance != null) {
            connectivity.called(ofMember(instance));
        }
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> call) {
        Response<ServiceInstance> chosen = call.getLoadBalancerResponse();
        ServiceInstance instance = chosen != null && chosen.hasServer() ? chosen.getServer() : null;
        if (instance == null) {
            return;
        }
        if (call.status() == CompletionContext.Status.SUCCESS) {
            connectivity.answered(instance);
        } else if (call.status() == CompletionContext.Status.FAILED) {
            failed(instance, CallFailure.of(call.getThrowable()));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it records its result, and cannot fail
    private void failed(ServiceInstance instance, CallFailure failure) {
        if (failure == CallFailure.UNRELATED) {
            return;
        }
        connectivity.callFailed(instance);
        if (failure == CallFailure.REFUSED) {
            connectivity.confirmRefusal(instance);
        }
        if (ofMember(instance) instanceof GossipServiceInstance ours) {
            probe.accept(ours.member());
        }
    }

    /** The instance as its member offers it, if there is one. The WebMVC gateway reports objects of its own. */
    private ServiceInstance ofMember(ServiceInstance instance) {
        if (instance instanceof GossipServiceInstance || instance.getServiceId() == null) {
            return instance;
        }
        return byService
                .computeIfAbsent(instance.getServiceId(), service -> new ListCache<>(CallOutcomes::byAddress))
                .of(members.apply(instance.getServiceId()))
                .getOrDefault(Address.of(instance), instance);
    }

    private static Map<Address, ServiceInstance> byAddress(List<ServiceInstance> instances) {
        return instances.stream().collect(Collectors.toMap(Address::of, instance -> instance, (first, other) -> first));
    }
}
