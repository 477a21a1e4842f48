/** Content that is too large for the tags. Not for applications: it may change in any release. */
@NullMarked
package io.gossip.serf.internal;

import org.jspecify.annotations.NullMarked;
