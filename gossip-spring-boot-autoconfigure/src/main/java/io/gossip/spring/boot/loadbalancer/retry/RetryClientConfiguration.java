package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Makes the load balancer of a service choose by the {@link Ranking}. Part of the child context that Spring Cloud
 * creates for each service.
 *
 * <p>Public only because code that Spring generates ahead of time refers to it from a package of Spring Cloud.
 */
@Configuration(proxyBeanMethods = false)
public class RetryClientConfiguration {

    @Bean
    static Wrapper gossipRankingLoadBalancer(BeanFactory beans) {
        return new Wrapper(beans);
    }

    static final class Wrapper implements BeanPostProcessor {

        private final BeanFactory beans;

        Wrapper(BeanFactory beans) {
            this.beans = beans;
        }

        /**
         * Wraps only Spring Cloud's load balancers. One of the application may have to choose a certain instance, such
         * as the owner of a shard; its calls are not repeated.
         */
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return bean.getClass() == RoundRobinLoadBalancer.class || bean.getClass() == RandomLoadBalancer.class
                    ? new RankingLoadBalancer(
                            (ReactorServiceInstanceLoadBalancer) bean,
                            new SupplierChain(beans.getBeanProvider(ServiceInstanceListSupplier.class)),
                            beans.getBean(Ranking.class),
                            beans.getBean(Connectivity.class),
                            beans.getBean(RefusedCalls.class))
                    : bean;
        }
    }
}
