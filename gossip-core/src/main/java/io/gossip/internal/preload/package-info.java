/** Loads a node's classes ahead of its start. <b>Not API.</b> */
@NullMarked
package io.gossip.internal.preload;

import org.jspecify.annotations.NullMarked;
