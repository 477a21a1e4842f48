/**
 * Sends and answers queries, including Serf's own ones about keys, names and views. Start at {@code OutgoingQueries} for sending and
 * {@code Queries} for receiving.
 */
@NullMarked
package io.gossip.serf.internal.query;

import org.jspecify.annotations.NullMarked;
