/**
 * Shows the node to operators: its health, its meters, the cluster page and the endpoints. Start with
 * {@code GossipEndpoint}.
 */
@NullMarked
package io.gossip.spring.boot.actuate;

import org.jspecify.annotations.NullMarked;
