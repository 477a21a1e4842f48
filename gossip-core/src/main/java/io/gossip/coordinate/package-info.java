/**
 * Estimates the round-trip time between any two nodes from network coordinates. Start at {@link io.gossip.coordinate.Coordinate}; {@code
 * Vivaldi} has the algorithm.
 */
@NullMarked
package io.gossip.coordinate;

import org.jspecify.annotations.NullMarked;
