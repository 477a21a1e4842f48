/** Decides whether the node is connected, and whether the application is ready as a member of its cluster. */
@NullMarked
package io.gossip.spring.boot.internal.node;

import org.jspecify.annotations.NullMarked;
