/**
 * Builds and runs a node.
 *
 * <p>Start at {@link io.gossip.Gossip#builder()}. Only this package and its helpers below {@code io.gossip.internal}
 * connect a node to real sockets, clocks and random sources.
 */
@NullMarked
package io.gossip;

import org.jspecify.annotations.NullMarked;
