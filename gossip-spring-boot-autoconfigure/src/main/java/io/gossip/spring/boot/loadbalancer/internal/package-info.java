/**
 * Holds what an application knows of the instances that it calls, and which of them it prefers. Start with
 * {@code BalancedService}.
 *
 * <p>Not API: these types can change in any release.
 */
@NullMarked
package io.gossip.spring.boot.loadbalancer.internal;

import org.jspecify.annotations.NullMarked;
