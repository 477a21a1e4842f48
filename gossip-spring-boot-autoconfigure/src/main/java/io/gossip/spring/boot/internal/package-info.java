/**
 * Holds the small types that several packages of the starter share. Start with {@code SelfReport}, which says what an
 * instance tells its callers.
 *
 * <p>Not API: these types can change in any release.
 */
@NullMarked
package io.gossip.spring.boot.internal;

import org.jspecify.annotations.NullMarked;
