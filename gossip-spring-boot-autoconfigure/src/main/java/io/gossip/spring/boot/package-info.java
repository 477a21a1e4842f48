/**
 * Runs the gossip node of a Spring Boot application: its settings, its start, and its leave at shutdown. Start with
 * {@link io.gossip.spring.boot.GossipAutoConfiguration}.
 *
 * <p>The packages below connect the node with Spring, and depend on this one. This package depends on none of them
 * except {@code event} and {@code internal}.
 */
@NullMarked
package io.gossip.spring.boot;

import org.jspecify.annotations.NullMarked;
