/** Builds and runs a node, with real sockets, clocks and random sources. Start at {@link io.gossip.Gossip#builder()}. */
@NullMarked
package io.gossip;

import org.jspecify.annotations.NullMarked;
