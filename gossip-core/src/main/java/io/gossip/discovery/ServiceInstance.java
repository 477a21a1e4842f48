package io.gossip.discovery;

import io.gossip.internal.Secrets;
import io.gossip.runtime.Printable;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One address of a service. Equality ignores {@code suspected}, so callers that keep an instance can still find it after it has become
 * suspected.
 *
 * @param instanceId unique in the cluster: the tag {@code id}; by default the member's name, followed by {@code /} and the service's suffix
 *     if it has one
 * @param service name of the service
 * @param host host name or IP address; an IPv6 address without brackets
 * @param port 1 to 65535
 * @param secure whether it uses TLS
 * @param metadata all tags of the service that have no predefined meaning; unmodifiable, sorted by key
 * @param member name of the member that offers it; empty for a process that is not a member, but has registered with an agent
 * @param suspected whether callers should prefer other instances; see {@link io.gossip.serf.Member#suspected}
 */
public record ServiceInstance(
        String instanceId,
        String service,
        String host,
        int port,
        boolean secure,
        Map<String, String> metadata,
        String member,
        boolean suspected) {

    /**
     * An instance that is not suspected.
     *
     * @param instanceId unique in the cluster
     * @param service name of the service
     * @param host host name or IP address
     * @param port 1 to 65535
     * @param secure whether it uses TLS
     * @param metadata further properties; copied
     * @param member name of the member that offers it
     */
    public ServiceInstance(
            String instanceId,
            String service,
            String host,
            int port,
            boolean secure,
            Map<String, String> metadata,
            String member) {
        this(instanceId, service, host, port, secure, metadata, member, false);
    }

    /**
     * Makes the metadata unmodifiable and sorts it.
     *
     * @param instanceId unique in the cluster
     * @param service name of the service
     * @param host host name or IP address
     * @param port 1 to 65535
     * @param secure whether it uses TLS
     * @param metadata further properties; copied
     * @param member name of the member that offers it
     * @param suspected whether callers should prefer other instances
     */
    public ServiceInstance {
        metadata = Collections.unmodifiableMap(new TreeMap<>(metadata));
    }

    private List<Object> identity() {
        return List.of(instanceId, service, host, port, secure, metadata, member);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof ServiceInstance that && identity().equals(that.identity()));
    }

    @Override
    public int hashCode() {
        return identity().hashCode();
    }

    /** All fields, escaped for logs. */
    @Override
    public String toString() {
        return "ServiceInstance[instanceId=" + Printable.of(instanceId) + ", service=" + Printable.of(service)
                + ", host="
                + Printable.of(host) + ", port=" + port + ", secure=" + secure + ", metadata="
                + Printable.of(Secrets.mask(metadata).toString()) + ", member=" + Printable.of(member) + ", suspected="
                + suspected
                + "]";
    }
}
