/** Decides which address, port and name a node gets, and where its seeds are. Start at {@code AdvertiseAddress}. */
@NullMarked
package io.gossip.internal.address;

import org.jspecify.annotations.NullMarked;
