package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.internal.Internal;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Makes the load balancer of a service choose by the {@link Ranking}. Part of the child context that Spring Cloud
 * creates for each service.
 *
 * <p>Public only because code that Spring generates ahead of time refers to it from a package of Spring Cloud.
 */
@Configuration(proxyBeanMethods = false)
@Internal
public class RetryClientConfiguration {

    @Bean
    static BalancerWrapper gossipBalancerWrapper(BeanFactory beans) {
        return new BalancerWrapper(beans);
    }
}
