package io.gossip.spring.boot.loadbalancer.internal;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Identifies an instance. The objects do not, because any registry may list it, and some clients report objects of
 * their own.
 *
 * @param host the host, as the instance names it
 * @param port the port
 */
public record InstanceAddress(String host, int port) {

    /**
     * Where calls to an instance go.
     *
     * @return its address, with the default port of its scheme if it names none
     */
    public static InstanceAddress of(ServiceInstance instance) {
        int port = instance.getPort();
        return new InstanceAddress(
                String.valueOf(instance.getHost()), port >= 0 ? port : instance.isSecure() ? 443 : 80);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
