package io.gossip.spring.boot.loadbalancer.internal.migration;

import org.springframework.cloud.client.DefaultServiceInstance;

/** Has the name and the superclass of Consul's class. */
final class ConsulServiceInstance extends DefaultServiceInstance {

    ConsulServiceInstance() {
        super("old", "stock", "127.0.0.1", 1, false);
    }
}
