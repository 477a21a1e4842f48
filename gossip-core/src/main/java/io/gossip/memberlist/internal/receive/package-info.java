/**
 * Reads incoming packets and streams, and passes each message to the component that handles it. Start at {@code PacketReceiver} or {@code
 * StreamServer}.
 */
@NullMarked
package io.gossip.memberlist.internal.receive;

import org.jspecify.annotations.NullMarked;
