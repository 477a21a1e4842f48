/** Which address, port and name a node gets, and where its seeds are. <b>Not API.</b> */
@NullMarked
package io.gossip.internal.address;

import org.jspecify.annotations.NullMarked;
