/**
 * Finds members that no longer answer. Start at {@code FailureDetector}, which chooses the next member, and {@code Probe}, which pings it.
 */
@NullMarked
package io.gossip.memberlist.internal.probe;

import org.jspecify.annotations.NullMarked;
