/** How the nodes of one machine find each other. <b>Not API.</b> */
@NullMarked
package io.gossip.internal.local;

import org.jspecify.annotations.NullMarked;
