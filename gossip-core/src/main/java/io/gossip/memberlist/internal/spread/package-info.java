/** Brings news to the members, by gossip or with a packet to each of them. Start at {@code Gossiper}, then read {@code DirectSender}. */
@NullMarked
package io.gossip.memberlist.internal.spread;

import org.jspecify.annotations.NullMarked;
