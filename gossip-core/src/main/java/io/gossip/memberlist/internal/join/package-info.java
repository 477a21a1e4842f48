/**
 * Gets a node into its cluster and keeps it there, despite partitions, pauses and new addresses. Start at {@code AntiEntropy}, which
 * exchanges a node's state with another node.
 */
@NullMarked
package io.gossip.memberlist.internal.join;

import org.jspecify.annotations.NullMarked;
