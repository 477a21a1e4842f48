/** Helps protocol code with timers. Start at {@code Wait}, which ends when its parts have ended or its time is over. */
@NullMarked
package io.gossip.runtime.internal;

import org.jspecify.annotations.NullMarked;
