package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.loadbalancer.internal.Fallback;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;

/**
 * Finds the suppliers for a fallback. A service's suppliers may restrict its calls, for instance to one version of an API, so
 * the fallback gets no calls unless it has suppliers of the same kinds.
 *
 * <p>If the application has replaced the service's default suppliers, the fallback's chain comes from the context of
 * the fallback's name. That chain reads the settings under {@code spring.cloud.loadbalancer.clients} for that name, so
 * the application has to copy them from the service. With ahead-of-time processing, both names must be in
 * {@code spring.cloud.loadbalancer.eager-load.clients}.
 */
final class FallbackSuppliers {

    private static final Logger log = LoggerFactory.getLogger(FallbackSuppliers.class);

    private FallbackSuppliers() {}

    /** Asks Spring Cloud only if it must: with ahead-of-time processing, it has no context for a name that was not listed. */
    static ServiceInstanceListSupplier like(
            Supplier<ServiceInstanceListSupplier> own, Fallback fallback, LoadBalancerClientFactory factory) {
        List<Class<?>> kinds = new SupplierChain(own).kinds();
        if (kinds.equals(new SupplierChain(fallback::defaultSuppliers).kinds())) {
            return fallback.defaultSuppliers();
        }
        String name = fallback.failover().fallbackName();
        String problem;
        try {
            ServiceInstanceListSupplier configured = factory.getInstance(name, ServiceInstanceListSupplier.class);
            if (configured != null && kinds.equals(new SupplierChain(() -> configured).kinds())) {
                return configured;
            }
            problem = "it has other ones";
        } catch (RuntimeException e) {
            problem = e.toString();
        }
        log.warn(
                "Calls to {} do not fail over. Configure the load balancer of {} with the same suppliers of instances, {}: {}",
                own.get().getServiceId(),
                name,
                kinds.stream().map(Class::getSimpleName).toList(),
                problem);
        return new NoopServiceInstanceListSupplier();
    }
}
