/**
 * Sends user events to all members, and repeats them until they are confirmed. Start at {@code OutgoingEvents} for sending and {@code
 * UserEvents} for receiving.
 */
@NullMarked
package io.gossip.serf.internal.event;

import org.jspecify.annotations.NullMarked;
