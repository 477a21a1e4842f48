/**
 * Explains why a start has failed, and how to fix it. Start with {@code ConfigurationFailureAnalyzer}.
 */
@NullMarked
package io.gossip.spring.boot.diagnostics;

import org.jspecify.annotations.NullMarked;
