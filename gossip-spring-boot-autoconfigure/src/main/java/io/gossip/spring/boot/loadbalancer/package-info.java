/**
 * Provides Spring Cloud LoadBalancer with up-to-date instances, and learns from the results of its calls. Start with
 * {@code GossipLoadBalancerClientConfiguration}.
 */
@NullMarked
package io.gossip.spring.boot.loadbalancer;

import org.jspecify.annotations.NullMarked;
