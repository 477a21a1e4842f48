package io.gossip.serf.internal;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Exchanges {@link CallReport}s with other members. May be called from any thread. */
public interface CallReports {

    /** Sets the answer, also for restarts of the node. The supplier runs on the dispatcher; null is no answer. */
    void answerWith(Supplier<@Nullable CallReport> own);

    /** Asks other members. Completes with the answers by the members' names, after a second at the latest. */
    CompletableFuture<Map<String, CallReport>> ask(List<String> members);
}
