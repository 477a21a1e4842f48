package io.gossip.internal;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * How far a node's first attempt to join has got. Both futures complete on the event loop.
 *
 * @param over completes when readers see other members and wait for none of their metadata, or the node leaves or is shut down
 * @param failures completes when every seed has answered or failed once, with the reason for each failure
 */
public record JoinProgress(CompletableFuture<Void> over, CompletableFuture<List<String>> failures) {}
