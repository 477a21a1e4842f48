/**
 * Turns messages into bytes and back, in the format of HashiCorp's memberlist (protocol reference, sections 3 to 6 and 12). Start at
 * {@link io.gossip.wire.Message}.
 */
@NullMarked
package io.gossip.wire;

import org.jspecify.annotations.NullMarked;
