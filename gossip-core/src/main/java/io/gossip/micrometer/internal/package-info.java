/** Keeps Micrometer away from the event loop, because a registry may block. Start at {@code MetricsRelay}. */
@NullMarked
package io.gossip.micrometer.internal;

import org.jspecify.annotations.NullMarked;
