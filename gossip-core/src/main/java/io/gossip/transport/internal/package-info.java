/** Transports that several packages share. <b>Not API.</b> */
@NullMarked
package io.gossip.transport.internal;

import org.jspecify.annotations.NullMarked;
