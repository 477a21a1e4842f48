/** Measures what callers see when many members change at once. */
@Internal
@NullMarked
package io.gossip.simulator.waves;

import io.gossip.internal.Internal;
import org.jspecify.annotations.NullMarked;
