package io.gossip.spring.boot.discovery;

import static io.gossip.spring.boot.internal.BeanTypes.hasBean;

import io.gossip.spring.boot.internal.migration.MigrationProperties;
import io.gossip.spring.boot.internal.migration.OldProperties;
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

    /** Any reactive gateway has one. A discovery locator may be declared with this type, too. */
    private static final String ANY_LOCATOR = "org.springframework.cloud.gateway.route.RouteDefinitionLocator";

    private static final String DISCOVERY_LOCATOR =
            "org.springframework.cloud.gateway.discovery.DiscoveryClientRouteDefinitionLocator";
    private static final String EUREKA_CLIENT = "com.netflix.discovery.EurekaClient";

    private final boolean upperCase;

    private ServiceIdSpelling(boolean upperCase) {
        this.upperCase = upperCase;
    }

    static ServiceIdSpelling of(MigrationProperties properties, ListableBeanFactory beans) {
        Boolean upperCase = properties.upperCaseServiceIds();
        return new ServiceIdSpelling(
                upperCase != null ? upperCase : hasBean(beans, ANY_LOCATOR) && hasBean(beans, EUREKA_CLIENT));
    }

    /** Warns a gateway that comes from Eureka and has not chosen. Its beans must exist, so that their classes are known. */
    static void warnIfRoutesChange(MigrationProperties properties, ListableBeanFactory beans, Environment environment) {
        if (properties.upperCaseServiceIds() == null
                && hasBean(beans, DISCOVERY_LOCATOR)
                && (hasBean(beans, EUREKA_CLIENT) || OldProperties.hasAnyForEureka(environment))) {
            LoggerFactory.getLogger(ServiceIdSpelling.class)
                    .warn("This gateway's discovery locator builds its routes from service ids, which are in capitals"
                            + " only while it has Eureka's client. Without that client, the route ids change. Unless"
                            + " lower-case-service-id is set, /INVENTORY/** also becomes /inventory/**, which can bypass"
                            + " your own routes and their filters. Set gossip.upper-case-service-ids=true to keep"
                            + " Eureka's routes, or false to accept the change");
        }
    }

    /** The instances of other registries keep their spelling. */
    ServiceInstance apply(ServiceInstance instance) {
        return upperCase && instance instanceof GossipServiceInstance ours ? ours.withUpperCaseServiceId() : instance;
    }
}
