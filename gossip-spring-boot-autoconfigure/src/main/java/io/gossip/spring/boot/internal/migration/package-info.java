/** Keeps an application that comes from another registry working as before, or says what to set. Not API. */
@NullMarked
package io.gossip.spring.boot.internal.migration;

import org.jspecify.annotations.NullMarked;
