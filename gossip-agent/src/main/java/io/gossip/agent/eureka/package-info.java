/** The agent as a Eureka server. {@code EurekaRegistry} connects the parts. */
@NullMarked
package io.gossip.agent.eureka;

import org.jspecify.annotations.NullMarked;
