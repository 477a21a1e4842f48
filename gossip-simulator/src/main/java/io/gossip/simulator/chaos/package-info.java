/** Runs with random faults and settings; those that fail are reduced to what matters. */
@Internal
@NullMarked
package io.gossip.simulator.chaos;

import io.gossip.internal.Internal;
import org.jspecify.annotations.NullMarked;
