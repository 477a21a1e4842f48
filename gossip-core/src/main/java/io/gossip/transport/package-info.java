/**
 * Defines how a node sends and receives packets and streams, on a real or a simulated network. Start at {@link
 * io.gossip.transport.Transport}.
 */
@NullMarked
package io.gossip.transport;

import org.jspecify.annotations.NullMarked;
