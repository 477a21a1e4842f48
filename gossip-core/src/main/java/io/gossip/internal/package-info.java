/**
 * Holds the small types that several packages and modules share; like all internal packages, it may change in any release. Start at {@code
 * Internal}, the annotation for internal members of public types.
 */
@NullMarked
package io.gossip.internal;

import org.jspecify.annotations.NullMarked;
