package io.gossip.spring.boot.discovery;

import io.gossip.internal.ReportTags;
import io.gossip.spring.boot.internal.SpringCloudWorkarounds;
import java.net.URI;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;

/** An instance of a service, offered by a member of the cluster. Immutable. */
public final class GossipServiceInstance implements ServiceInstance {

    private final io.gossip.discovery.ServiceInstance instance;
    private final String host;
    private final @Nullable ServiceInstance original;

    /**
     * Wraps an instance.
     *
     * @param instance an instance of the catalog
     */
    public GossipServiceInstance(io.gossip.discovery.ServiceInstance instance) {
        this(instance, null);
    }

    private GossipServiceInstance(io.gossip.discovery.ServiceInstance instance, @Nullable ServiceInstance original) {
        this.instance = instance;
        this.original = original;
        this.host = instance.host().indexOf(':') < 0 ? instance.host() : "[" + instance.host() + "]";
    }

    @Override
    public String getInstanceId() {
        return instance.instanceId();
    }

    @Override
    public String getServiceId() {
        return instance.service();
    }

    /** Returns IPv6 addresses in brackets, because the load balancer inserts the host into a URI as it is. */
    @Override
    public String getHost() {
        return host;
    }

    @Override
    public int getPort() {
        return instance.port();
    }

    @Override
    public boolean isSecure() {
        return instance.secure();
    }

    @Override
    public URI getUri() {
        return ServiceInstance.createUri(this);
    }

    /**
     * Returns {@code https} or {@code http}, except to Spring Cloud's {@link LoadBalancerUriTools}, which gets null.
     *
     * <p>Applications build URLs from this value. That class instead lets it replace the scheme of every balanced
     * request, so that {@code ws://} would become {@code http://}. All clients and gateways call it statically, with
     * instances from any supplier, so only the caller tells the two uses apart.
     */
    @Override
    public @Nullable String getScheme() {
        return SpringCloudWorkarounds.mayLoseScheme(this) ? null : isSecure() ? "https" : "http";
    }

    @Override
    public Map<String, String> getMetadata() {
        return instance.metadata();
    }

    /**
     * The member that offers this instance.
     *
     * @return name of the member
     */
    public String member() {
        return instance.member();
    }

    /**
     * Whether this instance is suspected of having failed, so that callers should prefer another one.
     *
     * @return as {@link io.gossip.discovery.ServiceInstance#suspected}
     */
    public boolean suspected() {
        return instance.suspected();
    }

    /** Adds the metadata and the object of another registry. */
    GossipServiceInstance alsoListedAs(ServiceInstance other) {
        GossipServiceInstance merged = withDefaultMetadata(Objects.requireNonNullElse(other.getMetadata(), Map.of()));
        return original == null && other.getClass() != DefaultServiceInstance.class
                ? new GossipServiceInstance(merged.instance, other)
                : merged;
    }

    /** Adds metadata of another registry. The instance's own metadata takes precedence. */
    GossipServiceInstance withDefaultMetadata(Map<String, String> defaults) {
        if (instance.metadata().keySet().containsAll(defaults.keySet())) {
            return this;
        }
        Map<String, String> all = new HashMap<>(defaults);
        all.putAll(instance.metadata());
        return new GossipServiceInstance(with(instance.service(), all), original);
    }

    static ServiceInstance originalOf(ServiceInstance any) {
        return any instanceof GossipServiceInstance ours && ours.original != null ? ours.original : any;
    }

    GossipServiceInstance withUpperCaseServiceId() {
        return new GossipServiceInstance(
                with(instance.service().toUpperCase(Locale.ROOT), instance.metadata()), original);
    }

    private io.gossip.discovery.ServiceInstance with(String service, Map<String, String> metadata) {
        return new io.gossip.discovery.ServiceInstance(
                instance.instanceId(),
                service,
                instance.host(),
                instance.port(),
                instance.secure(),
                metadata,
                instance.member(),
                instance.suspected());
    }

    /**
     * Whether {@link #getUri} is a valid URL with this host and port. False for hosts such as {@code http://10.0.0.7}
     * or {@code me@host}.
     */
    boolean hasUsableHost() {
        try {
            return host.indexOf('@') < 0 && (host + ":" + getPort()).equals(getUri().getRawAuthority());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Ignores whether the instance is suspected, and what it reports about its health, its errors and its warm-up. Spring Cloud keeps
     * instances in lists and maps, and must find them again after such a report.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GossipServiceInstance that
                && getPort() == that.getPort()
                && getInstanceId().equals(that.getInstanceId())
                && (instance.equals(that.instance) || withoutReports().equals(that.withoutReports()));
    }

    @Override
    public int hashCode() {
        return 31 * getInstanceId().hashCode() + getPort();
    }

    private io.gossip.discovery.ServiceInstance withoutReports() {
        Map<String, String> metadata = new HashMap<>(instance.metadata());
        metadata.keySet().removeIf(ReportTags.NAMES.asMatchPredicate());
        return with(instance.service(), metadata);
    }

    @Override
    public String toString() {
        return getServiceId() + " " + getInstanceId() + " at " + getUri();
    }
}
