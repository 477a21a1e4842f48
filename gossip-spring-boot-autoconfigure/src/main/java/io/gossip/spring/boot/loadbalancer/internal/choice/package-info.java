/**
 * Chooses the instance for each call, in place of Spring Cloud's round robin. Start with {@code RankingLoadBalancer}.
 *
 * <p>Not API: these types can change in any release.
 */
@NullMarked
package io.gossip.spring.boot.loadbalancer.internal.choice;

import org.jspecify.annotations.NullMarked;
