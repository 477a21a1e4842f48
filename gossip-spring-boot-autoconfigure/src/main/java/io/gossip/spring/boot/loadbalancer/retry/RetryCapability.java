package io.gossip.spring.boot.loadbalancer.retry;

import feign.Capability;
import feign.Client;
import io.gossip.internal.Internal;
import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.cloud.openfeign.loadbalancer.RetryableFeignBlockingLoadBalancerClient;
import org.springframework.core.Ordered;

/**
 * Repeats refused calls of Feign clients. Wraps Spring Cloud's load balancing client, with or without its own retry.
 *
 * <p>Public only because Feign calls it by reflection.
 */
@Internal
public final class RetryCapability implements Capability, Ordered {

    private final RefusedCalls calls;

    RetryCapability(RefusedCalls calls) {
        this.calls = calls;
    }

    /** First, because this class would not recognize a client that another capability has wrapped. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    @Reflective
    public Client enrich(Client client) {
        return client instanceof FeignBlockingLoadBalancerClient
                        || client instanceof RetryableFeignBlockingLoadBalancerClient
                ? (request, options) -> calls.repeat(
                        new Attempts(request.httpMethod().name()), () -> true, () -> client.execute(request, options))
                : client;
    }
}
