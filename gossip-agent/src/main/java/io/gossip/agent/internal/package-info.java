/** What the Eureka registry and the links between clusters share. Start with {@code Offers}. */
@NullMarked
package io.gossip.agent.internal;

import org.jspecify.annotations.NullMarked;
