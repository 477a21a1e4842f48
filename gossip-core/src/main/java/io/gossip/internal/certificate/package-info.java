/** Checks a node's own certificate, its renewals, and the names in the certificates of others. Start at {@code CurrentCredentials}. */
@NullMarked
package io.gossip.internal.certificate;

import org.jspecify.annotations.NullMarked;
