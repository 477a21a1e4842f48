/** The user's own {@code application.yml}, read without Spring, as settings of simulated nodes. */
@Internal
@NullMarked
package io.gossip.simulator.config;

import io.gossip.internal.Internal;
import org.jspecify.annotations.NullMarked;
