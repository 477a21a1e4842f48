package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.internal.SpringCloudWorkarounds;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Fallback;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfiguration;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import reactor.core.publisher.Mono;

/**
 * Puts a {@link RankingLoadBalancer} in place of Spring Cloud's own load balancers. One of the application is left alone,
 * because it may have to choose a certain instance, such as the owner of a shard.
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
public final class BalancerWrapper implements BeanPostProcessor {

    private static final Logger log = LoggerFactory.getLogger(BalancerWrapper.class);

    private final ConfigurableListableBeanFactory beans;
    private final Supplier<Boolean> testsConnections;

    public BalancerWrapper(ConfigurableListableBeanFactory beans, Supplier<Boolean> testsConnections) {
        this.beans = beans;
        this.testsConnections = testsConnections;
    }

    /** The result is of the bean's class, by which the application may inject it. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean.getClass() != RoundRobinLoadBalancer.class && bean.getClass() != RandomLoadBalancer.class) {
            if (bean instanceof ReactorServiceInstanceLoadBalancer) {
                beans.getBeanProvider(Fallback.class)
                        .ifAvailable(fallback -> log.warn(
                                "Calls do not fail over to {}, because the application declares its own load balancer '{}'",
                                fallback.failover().fallbackName(),
                                name));
                beans.getBean(BalancedService.class)
                        .ineffective()
                        .notChosenHere("the application declares its own load balancer '" + name + "'");
            }
            return bean;
        }
        ObjectProvider<ServiceInstanceListSupplier> suppliers =
                beans.getBeanProvider(ServiceInstanceListSupplier.class);
        ReactorServiceInstanceLoadBalancer ranking;
        try {
            ranking = isDefault(name)
                    ? ranking(
                            () -> suppliers.getIfAvailable(NoopServiceInstanceListSupplier::new), Chooser.roundRobin())
                    : ranking(SpringCloudWorkarounds.suppliersOf(bean), counterOf(bean));
        } catch (ReflectiveOperationException | ClassCastException | InaccessibleObjectException e) {
            log.warn(
                    "With this version of Spring Cloud, the load balancer '{}' that the application declares does not"
                            + " avoid sick instances, repeat refused calls or fail over; the default one does: {}",
                    name,
                    e.toString());
            return bean;
        }
        if (bean instanceof RandomLoadBalancer) {
            return new RandomLoadBalancer(suppliers, name) {
                @Override
                public Mono<Response<ServiceInstance>> choose(Request request) {
                    return ranking.choose(request);
                }
            };
        }
        return new RoundRobinLoadBalancer(suppliers, name) {
            @Override
            public Mono<Response<ServiceInstance>> choose(Request request) {
                return ranking.choose(request);
            }
        };
    }

    /** Whether Spring Cloud has declared the bean, which then uses the suppliers of its context. */
    private boolean isDefault(String name) {
        Method factory = beans.containsBeanDefinition(name)
                        && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
                ? definition.getResolvedFactoryMethod()
                : null;
        return factory != null && factory.getDeclaringClass() == LoadBalancerClientConfiguration.class;
    }

    private static IntSupplier counterOf(Object balancer) throws ReflectiveOperationException {
        return balancer instanceof RoundRobinLoadBalancer roundRobin
                ? SpringCloudWorkarounds.positionOf(roundRobin)::incrementAndGet
                : () -> ThreadLocalRandom.current().nextInt();
    }

    private ReactorServiceInstanceLoadBalancer ranking(
            Supplier<ServiceInstanceListSupplier> chain, IntSupplier counter) {
        BalancedService service = beans.getBean(BalancedService.class);
        LoadBalancerClientFactory factory = beans.getBean(LoadBalancerClientFactory.class);
        Hints hints = new Hints(factory.getProperties(service.name().called()));
        Connectivity connectivity = testsConnections.get() ? beans.getBean(Connectivity.class) : null;
        RankingLoadBalancer own = new RankingLoadBalancer(service, counter, chain, hints, connectivity);
        Fallback fallback = beans.getBeanProvider(Fallback.class).getIfAvailable();
        if (fallback == null) {
            return own;
        }
        RankingLoadBalancer other = new RankingLoadBalancer(
                fallback.failover().fallback(),
                Chooser.roundRobin(),
                () -> FallbackSuppliers.like(chain, fallback, factory),
                hints,
                connectivity);
        return new FailoverLoadBalancer(
                own, other, fallback.failover(), beans.getBean(Connectivity.class), System::nanoTime);
    }
}
