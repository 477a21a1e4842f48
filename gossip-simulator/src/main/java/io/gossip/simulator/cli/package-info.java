/** The simulator as a command: {@code java -jar gossip-simulator.jar run --nodes 1000}. */
@Internal
@NullMarked
package io.gossip.simulator.cli;

import io.gossip.internal.Internal;
import org.jspecify.annotations.NullMarked;
