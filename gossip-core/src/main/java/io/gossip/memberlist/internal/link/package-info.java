/**
 * Sends packets and opens streams to one node, and exchanges the keys that protect them. Start at {@code PacketSender} or {@code
 * StreamClient}.
 */
@NullMarked
package io.gossip.memberlist.internal.link;

import org.jspecify.annotations.NullMarked;
