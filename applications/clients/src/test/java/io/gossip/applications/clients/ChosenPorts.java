package io.gossip.applications.clients;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

/** Where a caller has sent attempts. Unlike a server, it also sees those that were refused and then repeated. */
final class ChosenPorts implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

    private final Set<Integer> ports = ConcurrentHashMap.newKeySet();

    /** The ports since this method was last called. */
    Set<Integer> take() {
        Set<Integer> taken = Set.copyOf(ports);
        ports.clear();
        return taken;
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> chosen) {
        if (chosen.hasServer()) {
            ports.add(chosen.getServer().getPort());
        }
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> call) {}
}
