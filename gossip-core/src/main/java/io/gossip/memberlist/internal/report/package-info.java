/**
 * Tells operators about problems: warnings, rejected input and metrics. Start at {@code BadInputReporter}, which counts
 * and logs what a node drops.
 */
@NullMarked
package io.gossip.memberlist.internal.report;

import org.jspecify.annotations.NullMarked;
