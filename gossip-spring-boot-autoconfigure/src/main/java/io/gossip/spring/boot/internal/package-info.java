/** Helpers that several packages share. Not API: these types can change in any release. */
@NullMarked
package io.gossip.spring.boot.internal;

import org.jspecify.annotations.NullMarked;
