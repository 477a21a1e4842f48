/**
 * Adds tags, leaving in order, events and queries to memberlist, compatible with protocol 5 of HashiCorp's Serf. Start at {@link
 * io.gossip.serf.Serf}.
 */
@NullMarked
package io.gossip.serf;

import org.jspecify.annotations.NullMarked;
