/** What the packages of the simulator share. Not API: it may change in any release. */
@NullMarked
package io.gossip.simulator.internal;

import org.jspecify.annotations.NullMarked;
