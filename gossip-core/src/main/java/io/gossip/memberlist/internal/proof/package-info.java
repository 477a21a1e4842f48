/** Signs this node's announcements with its certificate, and checks the announcements of others. Start at {@code Proofs}. */
@NullMarked
package io.gossip.memberlist.internal.proof;

import org.jspecify.annotations.NullMarked;
