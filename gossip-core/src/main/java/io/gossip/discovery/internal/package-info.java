/** What members offer beyond their tags. Not for applications: it may change in any release. */
@NullMarked
package io.gossip.discovery.internal;

import org.jspecify.annotations.NullMarked;
