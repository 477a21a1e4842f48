/** What the commands share: progress on the terminal, simulations that run at the same time, and the text that repeats a run. */
@Internal
@NullMarked
package io.gossip.simulator.terminal;

import io.gossip.internal.Internal;
import org.jspecify.annotations.NullMarked;
