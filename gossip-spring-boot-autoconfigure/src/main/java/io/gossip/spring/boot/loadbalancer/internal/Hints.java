package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.spring.boot.internal.SelfReport;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.HintRequestContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.http.HttpHeaders;
import org.springframework.util.StringUtils;

/** Reads the hints of calls and instances, by the rules of Spring Cloud LoadBalancer. */
public final class Hints {

    private final LoadBalancerProperties properties;

    /** @param properties name the header that carries a hint; null for the defaults */
    public Hints(@Nullable LoadBalancerProperties properties) {
        this.properties = properties != null ? properties : new LoadBalancerProperties();
    }

    /**
     * The hint of an instance.
     *
     * @return empty if it has none
     */
    public static String of(ServiceInstance instance) {
        Map<String, String> metadata = instance.getMetadata();
        String hint = metadata == null ? null : metadata.get("hint");
        return hint != null ? hint : "";
    }

    /**
     * The hint of a call: its header, or else the one that is configured for the service.
     *
     * @return null if it has none
     */
    public @Nullable String of(@Nullable Request<?> request) {
        RequestData call = Attempts.dataOf(request);
        HttpHeaders headers = call == null ? null : call.getHeaders();
        String hint = headers == null ? null : headers.getFirst(properties.getHintHeaderName());
        if (!StringUtils.hasText(hint)
                && request != null
                && request.getContext() instanceof HintRequestContext configured) {
            hint = configured.getHint();
        }
        return StringUtils.hasText(hint) ? hint : null;
    }

    /** Whether an instance takes only calls that ask for it, and this call does not. */
    public boolean bars(ServiceInstance instance, @Nullable Request<?> request) {
        return SelfReport.isHintedOnly(instance) && !of(instance).equals(of(request));
    }
}
