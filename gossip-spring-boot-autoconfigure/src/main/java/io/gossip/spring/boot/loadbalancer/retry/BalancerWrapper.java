package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import reactor.core.publisher.Mono;

/**
 * Puts a {@link RankingLoadBalancer} in place of Spring Cloud's own load balancers. One of the application is left alone,
 * because it may have to choose a certain instance, such as the owner of a shard.
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
final class BalancerWrapper implements BeanPostProcessor {

    private static final Logger log = LoggerFactory.getLogger(BalancerWrapper.class);

    private final BeanFactory beans;

    BalancerWrapper(BeanFactory beans) {
        this.beans = beans;
    }

    /** The result is of the bean's class, by which the application may inject it. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean.getClass() != RoundRobinLoadBalancer.class && bean.getClass() != RandomLoadBalancer.class) {
            return bean;
        }
        RankingLoadBalancer ranking;
        try {
            ranking = replace(bean);
        } catch (ReflectiveOperationException | ClassCastException | InaccessibleObjectException e) {
            log.warn(
                    "Calls do not avoid sick instances, and refused ones are not sent to another instance, with this"
                            + " version of Spring Cloud: {}",
                    e.toString());
            return bean;
        }
        ObjectProvider<ServiceInstanceListSupplier> unused = beans.getBeanProvider(ServiceInstanceListSupplier.class);
        if (bean instanceof RandomLoadBalancer) {
            return new RandomLoadBalancer(unused, name) {
                @Override
                public Mono<Response<ServiceInstance>> choose(Request request) {
                    return ranking.choose(request);
                }
            };
        }
        return new RoundRobinLoadBalancer(unused, name) {
            @Override
            public Mono<Response<ServiceInstance>> choose(Request request) {
                return ranking.choose(request);
            }
        };
    }

    /** Reads private fields: the application may have given the balancer a narrower chain, or a first position. */
    @SuppressWarnings("unchecked")
    private RankingLoadBalancer replace(Object balancer) throws ReflectiveOperationException {
        var chain = (Supplier<ServiceInstanceListSupplier>) field(balancer, "serviceInstanceListSingletonSupplier");
        IntSupplier counter = balancer instanceof RoundRobinLoadBalancer
                ? ((AtomicInteger) field(balancer, "position"))::incrementAndGet
                : () -> ThreadLocalRandom.current().nextInt();
        BalancedService service = beans.getBean(BalancedService.class);
        return new RankingLoadBalancer(
                service,
                counter,
                new SupplierChain(chain),
                new Hints(beans.getBean(LoadBalancerClientFactory.class).getProperties(service.name())),
                beans.getBean(Connectivity.class),
                beans.getBeanProvider(RefusedCalls.class).getIfAvailable());
    }

    private static Object field(Object balancer, String name) throws ReflectiveOperationException {
        Field field = balancer.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(balancer);
    }
}
