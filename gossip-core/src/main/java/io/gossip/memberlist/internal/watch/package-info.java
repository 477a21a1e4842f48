/**
 * Keeps an idle connection to each member that the application calls, because its end shows at once that the process was killed. Start at
 * {@code Watches}.
 */
@NullMarked
package io.gossip.memberlist.internal.watch;

import org.jspecify.annotations.NullMarked;
