/** Reads the export of an agent: for another agent's import, and for an application that calls a cluster from outside. */
@NullMarked
package io.gossip.spring.boot.internal.export;

import org.jspecify.annotations.NullMarked;
