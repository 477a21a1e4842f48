/** Fetches and serves content by its fingerprint, such as chains of certificates and pages of metadata. Start at {@code Downloads}. */
@NullMarked
package io.gossip.memberlist.internal.content;

import org.jspecify.annotations.NullMarked;
