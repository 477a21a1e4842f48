/** The experiments of the Lifeguard paper (arXiv 1707.00788, sections V and VI) in virtual time, compared with its results. */
@Internal
@NullMarked
package io.gossip.simulator.lifeguard;

import io.gossip.internal.Internal;
import org.jspecify.annotations.NullMarked;
