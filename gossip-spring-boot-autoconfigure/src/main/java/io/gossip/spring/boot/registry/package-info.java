/**
 * Registers this application as a service: when, with which port, and until when. Start with
 * {@link io.gossip.spring.boot.registry.GossipAutoServiceRegistration}.
 */
@NullMarked
package io.gossip.spring.boot.registry;

import org.jspecify.annotations.NullMarked;
