/** Counts this application's calls, and asks the other members for theirs. Start at {@code CallSurvey}. */
@NullMarked
package io.gossip.spring.boot.internal.calls;

import org.jspecify.annotations.NullMarked;
