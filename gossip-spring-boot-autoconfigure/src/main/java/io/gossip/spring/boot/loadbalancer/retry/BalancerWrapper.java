package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import java.lang.reflect.Field;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Mono;

/**
 * Puts a {@link RankingLoadBalancer} around Spring Cloud's own load balancers. One of the application is left alone,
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
        Supplier<ServiceInstanceListSupplier> chain = chainOf(bean);
        if (chain == null) {
            return bean;
        }
        RankingLoadBalancer ranking = new RankingLoadBalancer(
                (ReactorServiceInstanceLoadBalancer) bean,
                new SupplierChain(chain),
                beans.getBean(Ranking.class),
                beans.getBean(Connectivity.class),
                beans.getBean(RefusedCalls.class));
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

    /** Reads a private field: the application may have given the balancer a narrower chain than that of the context. */
    @SuppressWarnings("unchecked")
    private static @Nullable Supplier<ServiceInstanceListSupplier> chainOf(Object balancer) {
        try {
            Field field = balancer.getClass().getDeclaredField("serviceInstanceListSingletonSupplier");
            field.setAccessible(true);
            return (Supplier<ServiceInstanceListSupplier>) field.get(balancer);
        } catch (ReflectiveOperationException | RuntimeException e) {
            log.warn(
                    "Refused calls are not sent to another instance with this version of Spring Cloud: {}",
                    e.toString());
            return null;
        }
    }
}
