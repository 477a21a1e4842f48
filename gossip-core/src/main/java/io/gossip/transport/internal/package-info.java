/** Holds what several packages share about transports. Start at {@code Disconnected}, the transport of a node without a network. */
@NullMarked
package io.gossip.transport.internal;

import org.jspecify.annotations.NullMarked;
