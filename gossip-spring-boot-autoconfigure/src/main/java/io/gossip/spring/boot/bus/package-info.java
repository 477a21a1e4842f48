/**
 * Sends the events of Spring Cloud Bus through the cluster, so that the bus needs no message broker. Start with
 * {@code GossipBusBridge}.
 */
@NullMarked
package io.gossip.spring.boot.bus;

import org.jspecify.annotations.NullMarked;
