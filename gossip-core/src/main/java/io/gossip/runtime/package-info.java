/**
 * Gives a node an event loop with timers, and a dispatcher to the application's threads, in place of threads and clocks of its own. Start
 * at {@link io.gossip.runtime.EventLoop}.
 */
@NullMarked
package io.gossip.runtime;

import org.jspecify.annotations.NullMarked;
