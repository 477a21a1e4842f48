/**
 * The same scenarios for Gossip and JGroups, with many nodes in one process. {@code gossip-benchmarks/go} has them for
 * Go's Serf, and {@code gossip-benchmarks/compare} runs all three.
 *
 * <p>{@link Harness} runs one scenario with one {@link Peer}, and {@link Table} sets the results side by side.
 */
@NullMarked
package io.gossip.benchmarks.peers;

import org.jspecify.annotations.NullMarked;
