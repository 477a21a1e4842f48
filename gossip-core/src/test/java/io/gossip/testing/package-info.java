/** Helpers for tests of several packages; their virtual environment is {@code io.gossip.virtual}. */
@NullMarked
package io.gossip.testing;

import org.jspecify.annotations.NullMarked;
