/** Keeps Micrometer away from the event loop. Not for applications: it may change in any release. */
@NullMarked
package io.gossip.micrometer.internal;

import org.jspecify.annotations.NullMarked;
