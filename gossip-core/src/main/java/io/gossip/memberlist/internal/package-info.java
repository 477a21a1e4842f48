/** What the serf layer needs of the membership layer. Not for applications: it may change in any release. */
@NullMarked
package io.gossip.memberlist.internal;

import org.jspecify.annotations.NullMarked;
