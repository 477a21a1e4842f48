/** Keeps load balancers working that were written for another registry. Not API. */
@NullMarked
package io.gossip.spring.boot.loadbalancer.internal.migration;

import org.jspecify.annotations.NullMarked;
