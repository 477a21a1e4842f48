/**
 * Locates the config server in the cluster, before the application starts. Start with {@code ConfigServerLocator}.
 */
@NullMarked
package io.gossip.spring.boot.config;

import org.jspecify.annotations.NullMarked;
