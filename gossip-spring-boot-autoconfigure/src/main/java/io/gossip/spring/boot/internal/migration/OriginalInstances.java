package io.gossip.spring.boot.internal.migration;

import org.springframework.cloud.client.ServiceInstance;

/** Finds the object that another registry has for an instance of the cluster. */
public interface OriginalInstances {

    /** The bean that marks a load balancer's context whose discovery clients are views of its parent's clients. */
    String VIEWS = "gossipOwnBalancers";

    /** The other registry's object if that is of the registry's own class, and otherwise the instance itself. */
    ServiceInstance of(ServiceInstance instance);
}
