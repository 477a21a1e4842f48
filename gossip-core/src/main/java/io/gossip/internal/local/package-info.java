/** Lets the nodes of one machine find each other. Start at {@code LocalSearch}. */
@NullMarked
package io.gossip.internal.local;

import org.jspecify.annotations.NullMarked;
