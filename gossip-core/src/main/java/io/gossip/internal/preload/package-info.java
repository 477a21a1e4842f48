/** Loads a node's classes ahead of its start. Start at {@code ClassPreloader}. */
@NullMarked
package io.gossip.internal.preload;

import org.jspecify.annotations.NullMarked;
