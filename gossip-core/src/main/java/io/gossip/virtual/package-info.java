/**
 * Simulates time and a network in memory, so that tests and the simulator run hundreds of unmodified nodes on one thread, with the same
 * result for the same seed. Start at {@link io.gossip.virtual.VirtualTime}; none of these classes is thread-safe.
 */
@NullMarked
package io.gossip.virtual;

import org.jspecify.annotations.NullMarked;
