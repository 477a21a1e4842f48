/**
 * Publishes the changes of members and the cluster's user events as application events, and passes queries to the
 * application's handlers. Start with {@code GossipEventPublisher}.
 */
@NullMarked
package io.gossip.spring.boot.event;

import org.jspecify.annotations.NullMarked;
