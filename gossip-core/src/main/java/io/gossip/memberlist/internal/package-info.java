/**
 * Connects the packages below this one to a node, and offers that node to Serf. Start at {@code NodeParts}, which creates every component.
 */
@NullMarked
package io.gossip.memberlist.internal;

import org.jspecify.annotations.NullMarked;
