/**
 * Holds the encryption keys of a running node, and stores them in a file (protocol reference, section 12.4). Start at {@link
 * io.gossip.keyring.LocalKeys}.
 */
@NullMarked
package io.gossip.keyring;

import org.jspecify.annotations.NullMarked;
