/**
 * Runs event loops on Netty's threads, so that {@code io.gossip.runtime} does not need Netty. Start at {@link
 * io.gossip.runtime.netty.NettyEventLoop}.
 */
@NullMarked
package io.gossip.runtime.netty;

import org.jspecify.annotations.NullMarked;
