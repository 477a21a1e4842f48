/**
 * Holds what members offer beyond their tags, and assigns keys to instances. Start with {@code LargeMetadata} or {@code Rendezvous}.
 *
 * <p>Not for applications: it may change in any release.
 */
@NullMarked
package io.gossip.discovery.internal;

import org.jspecify.annotations.NullMarked;
