/** Declares the publisher of events as a bean. Not API. */
@NullMarked
package io.gossip.spring.boot.event.internal;

import org.jspecify.annotations.NullMarked;
