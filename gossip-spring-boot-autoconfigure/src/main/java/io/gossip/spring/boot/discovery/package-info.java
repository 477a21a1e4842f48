/**
 * Offers the services of the cluster through Spring Cloud's {@code DiscoveryClient}, together with those of other
 * registries, and announces their changes. Start with {@code GossipDiscoveryClient}, then read {@code Registries}.
 */
@NullMarked
package io.gossip.spring.boot.discovery;

import org.jspecify.annotations.NullMarked;
