/** Rules that hold at every moment of a {@link io.gossip.simulator.Simulation}, and what must happen after faults. */
@Internal
@NullMarked
package io.gossip.simulator.check;

import io.gossip.internal.Internal;
import org.jspecify.annotations.NullMarked;
