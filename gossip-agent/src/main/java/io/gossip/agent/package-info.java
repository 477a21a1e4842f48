/** The agent: a node for programs that do not have the starter. It is a program, and none of its types is API. */
@NullMarked
package io.gossip.agent;

import org.jspecify.annotations.NullMarked;
