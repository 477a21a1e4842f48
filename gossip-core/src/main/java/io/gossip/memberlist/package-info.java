/**
 * Cluster membership by SWIM with Lifeguard, compatible with HashiCorp's memberlist. Start at {@link io.gossip.memberlist.Memberlist}; the
 * rules of the protocol are in the internal packages below this one.
 */
@NullMarked
package io.gossip.memberlist;

import org.jspecify.annotations.NullMarked;
