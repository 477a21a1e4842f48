/**
 * Stores what a node remembers of its cluster across restarts (serf protocol reference, section 10). Start at {@link
 * io.gossip.snapshot.SnapshotFile}.
 */
@NullMarked
package io.gossip.snapshot;

import org.jspecify.annotations.NullMarked;
