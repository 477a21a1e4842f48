package io.gossip.spring.boot.loadbalancer;

import io.gossip.internal.Internal;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.ConditionalOnSetting;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.Registries;
import io.gossip.spring.boot.internal.migration.OriginalInstances;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.BalancedServices;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Fallback;
import io.gossip.spring.boot.loadbalancer.internal.migration.OriginalInstanceListSupplier;
import io.gossip.spring.boot.loadbalancer.internal.migration.OriginalInstancesConfiguration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.LoadBalancerEnvironmentPropertyUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DeferredImportSelector;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;

/**
 * Supplies a balanced client with instances. Part of the child context that Spring Cloud creates for each service.
 *
 * <p>Replaces only Spring Cloud's default supplier. A supplier that the application declares is kept, and so is a chain
 * selected by {@code spring.cloud.loadbalancer.configurations}. Spring Cloud registers the default configurations in
 * the order of a hash map, so this configuration decides after all others have been read.
 *
 * <p>Public only because code that Spring generates ahead of time refers to it from a package of Spring Cloud.
 */
@Configuration(proxyBeanMethods = false)
@Import(GossipLoadBalancerClientConfiguration.AfterAllOthers.class)
@Internal
public class GossipLoadBalancerClientConfiguration {

    @Bean
    static BalancedService gossipBalancedService(
            BalancedServices services,
            Connectivity connectivity,
            LoadBalancerZoneConfig zone,
            Environment environment) {
        return services.http(
                Objects.requireNonNull(LoadBalancerClientFactory.getName(environment)), connectivity, zone::getZone);
    }

    /** Null if the service has none. Calls to the fallback follow the settings of the service, so its supplier has that name. */
    @Bean
    static @Nullable Fallback gossipFallback(ConfigurableApplicationContext context, BalancedService service) {
        Failover failover = service.failover();
        if (failover == null) {
            return null;
        }
        ServiceInstanceListSupplier instances = new GossipServiceInstanceListSupplier(
                service.name().called(), failover.fallbackName(), Registries.of(context));
        return new Fallback(failover, chain(instances, failover.fallback(), context));
    }

    /** Spring Cloud calls this bean before and after each balanced call. Null if it was switched off after the build. */
    @Bean
    @ConditionalOnSetting("gossip.loadbalancer.learn-from-calls")
    static @Nullable CallResults gossipCallResults(
            BalancedService service, Connectivity connectivity, Serf serf, GossipProperties properties) {
        return properties.loadbalancer().learnFromCalls()
                ? new CallResults(service, connectivity, serf::probeNow)
                : null;
    }

    static ServiceInstanceListSupplier supplier(ConfigurableApplicationContext context, BalancedService service) {
        ServiceInstanceListSupplier all =
                new GossipServiceInstanceListSupplier(service.name().called(), Registries.of(context));
        return context.containsLocalBean(OriginalInstances.VIEWS)
                ? new OriginalInstanceListSupplier(
                        all,
                        service,
                        source -> chain(source, service, context),
                        context.getBean(OriginalInstances.class))
                : chain(all, service, context);
    }

    private static ServiceInstanceListSupplier chain(
            ServiceInstanceListSupplier all, BalancedService service, ConfigurableApplicationContext context) {
        return chain(
                all,
                service,
                context.getBean(LoadBalancerZoneConfig.class),
                context.getBean(LoadBalancerClientFactory.class));
    }

    /** Each supplier selects from the result of the previous one. A hint is a request, a zone only a preference. */
    static ServiceInstanceListSupplier chain(
            ServiceInstanceListSupplier all,
            BalancedService service,
            LoadBalancerZoneConfig zone,
            LoadBalancerClientFactory factory) {
        ServiceInstanceListSupplier hinted = new HintedInstanceListSupplier(all, factory);
        return new ZonedInstanceListSupplier(
                new PreferredInstanceListSupplier(hinted, service), service, zone, factory);
    }

    /** Public for the same reason as the outer class. */
    public static final class AfterAllOthers implements DeferredImportSelector {

        @Override
        public String[] selectImports(AnnotationMetadata importing) {
            return new String[] {Last.class.getName()};
        }

        /**
         * Spring calls a registrar for the configuration that imports it. Nested here, because a class nested in the
         * outer configuration would be processed together with it, and so too early.
         */
        @Configuration(proxyBeanMethods = false)
        @Import({SupplierRegistrar.class, OriginalInstancesConfiguration.class})
        public static class Last {}
    }

    static final class SupplierRegistrar implements ImportBeanDefinitionRegistrar {

        private static final String STOCK = "discoveryClientServiceInstanceListSupplier";

        private final Environment environment;

        SupplierRegistrar(Environment environment) {
            this.environment = environment;
        }

        @Override
        public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
            if (registry.containsBeanDefinition(STOCK) && isSpringClouds(registry.getBeanDefinition(STOCK))) {
                registry.removeBeanDefinition(STOCK);
            } else if (!isMissing((ListableBeanFactory) registry)) {
                return;
            }
            RootBeanDefinition supplier = new RootBeanDefinition(GossipLoadBalancerClientConfiguration.class);
            supplier.setFactoryMethodName("supplier");
            supplier.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
            registry.registerBeanDefinition("gossipServiceInstanceListSupplier", supplier);
        }

        private static boolean isSpringClouds(BeanDefinition definition) {
            MethodMetadata factory =
                    definition instanceof AnnotatedBeanDefinition bean ? bean.getFactoryMethodMetadata() : null;
            return factory != null
                    && factory.getDeclaringClassName().startsWith(LoadBalancerClientConfiguration.class.getName());
        }

        /** Whether there is no supplier at all: without a discovery client Spring Cloud has no default supplier. */
        private boolean isMissing(ListableBeanFactory beans) {
            String[] suppliers = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                    beans, ServiceInstanceListSupplier.class, true, false);
            return suppliers.length == 0
                    && LoadBalancerEnvironmentPropertyUtils.equalToOrMissingForClientOrDefault(
                            environment, "configurations", "default");
        }
    }
}
