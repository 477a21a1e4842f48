/**
 * Repeats balanced calls on another instance if the connection was refused, with one adapter for each HTTP client.
 * Start with {@code RefusedCalls}.
 */
@NullMarked
package io.gossip.spring.boot.loadbalancer.retry;

import org.jspecify.annotations.NullMarked;
