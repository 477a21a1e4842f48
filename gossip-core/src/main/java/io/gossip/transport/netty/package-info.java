/**
 * Sends packets and streams with Netty, over UDP, TCP and QUIC on one port. Start at {@link io.gossip.transport.netty.NettyTransport}.
 */
@NullMarked
package io.gossip.transport.netty;

import org.jspecify.annotations.NullMarked;
