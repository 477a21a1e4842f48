package io.gossip.spring.boot.loadbalancer.internal;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;

/** Reads the requests that a load balancer gets. */
public final class Requests {

    private Requests() {}

    /**
     * The method, address and headers of a call.
     *
     * @param request the call
     * @return null if the caller has not given any, as with {@code LoadBalancerClient.choose}
     */
    public static @Nullable RequestData dataOf(@Nullable Request<?> request) {
        return request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
    }
}
