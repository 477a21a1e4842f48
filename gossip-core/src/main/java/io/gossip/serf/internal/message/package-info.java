/** Encodes Serf's messages, orders them by Lamport clocks, and queues them for gossip. Start at {@code SerfMessage}. */
@NullMarked
package io.gossip.serf.internal.message;

import org.jspecify.annotations.NullMarked;
