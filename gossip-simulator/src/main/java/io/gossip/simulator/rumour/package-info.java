/** Measures how fast gossip brings a piece of news to all nodes, and how often it misses one. */
@Internal
@NullMarked
package io.gossip.simulator.rumour;

import io.gossip.internal.Internal;
import org.jspecify.annotations.NullMarked;
