package io.gossip.spring.boot.discovery;

import static io.gossip.spring.boot.internal.BeanTypes.hasBean;

import io.gossip.spring.boot.internal.migration.OldProperties;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.core.env.Environment;

/**
 * How the injected discovery clients spell the service id of the cluster's instances.
 *
 * <p>A gateway's discovery locator builds a route from each service id, and Eureka's ids are in capitals. With ours,
 * {@code /INVENTORY/**} would be gone, and the new {@code /inventory/**} would precede a route that the application has
 * written for that path, with its filters. The spelling is chosen once, at the start. If it followed what Eureka lists,
 * that route would appear whenever the cluster knows a service before Eureka does.
 */
final class ServiceIdSpelling {

    static final ServiceIdSpelling AS_OFFERED = new ServiceIdSpelling(false);

    private static final String LOCATOR =
            "org.springframework.cloud.gateway.discovery.DiscoveryClientRouteDefinitionLocator";
    private static final String EUREKA_CLIENT = "com.netflix.discovery.EurekaClient";

    private final boolean upperCase;

    private ServiceIdSpelling(boolean upperCase) {
        this.upperCase = upperCase;
    }

    /**
     * Warns a gateway that comes from Eureka and has not chosen, since its routes change when Eureka's client goes.
     *
     * @param upperCase the value of {@code gossip.upper-case-service-ids}
     */
    static ServiceIdSpelling choose(@Nullable Boolean upperCase, ListableBeanFactory beans, Environment environment) {
        if (upperCase != null) {
            return new ServiceIdSpelling(upperCase);
        }
        if (!hasBean(beans, LOCATOR)) {
            return AS_OFFERED;
        }
        boolean hasEureka = hasBean(beans, EUREKA_CLIENT);
        if (hasEureka || OldProperties.hasAnyForEureka(environment)) {
            LoggerFactory.getLogger(ServiceIdSpelling.class)
                    .warn("Without Eureka's client, the routes of this gateway's discovery locator change from"
                            + " /INVENTORY/** to /inventory/**, where they can bypass your own routes and their"
                            + " filters. Set gossip.upper-case-service-ids=true to keep the routes as they are with"
                            + " Eureka, or false to accept the change");
        }
        return new ServiceIdSpelling(hasEureka);
    }

    /** The instances of other registries keep their spelling. */
    ServiceInstance apply(ServiceInstance instance) {
        return upperCase && instance instanceof GossipServiceInstance ours ? ours.withUpperCaseServiceId() : instance;
    }
}
