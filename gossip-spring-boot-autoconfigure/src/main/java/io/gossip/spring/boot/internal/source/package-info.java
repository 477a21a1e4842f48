/** The sources from which callers get the instances of a service, and their order. */
@NullMarked
package io.gossip.spring.boot.internal.source;

import org.jspecify.annotations.NullMarked;
