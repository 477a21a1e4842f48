/** Delivers events and queries to the application's listeners, away from the event loop. Start at {@code Subscriptions}. */
@NullMarked
package io.gossip.serf.internal.listener;

import org.jspecify.annotations.NullMarked;
