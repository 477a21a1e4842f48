package io.gossip.spring.boot.internal.source;

import io.gossip.runtime.Subscription;
import java.util.concurrent.CompletableFuture;

/** Lists the instances of services. Readers take no lock. */
@FunctionalInterface
public interface InstanceSource {

    /** The order of the sources. The first one that has an instance of a service supplies the whole list. */
    enum Kind {
        /** Also precedes other registries. */
        EMERGENCY_FILE,
        /** What the node knows, or the seeds before there is a node. */
        CATALOG,
        /** The lists from before the node was stopped or replaced. */
        KEPT_LISTS,
        /** The processes on a remote caller's machine, even if they stand at a breakpoint. */
        LOCAL_PROCESS,
        /** The export in {@code gossip.remote.urls}. */
        REMOTE_CLUSTER
    }

    /** The first answer of a source that has nothing to wait for. */
    CompletableFuture<?> ANSWERED = CompletableFuture.completedFuture(null);

    /** The same object until a list changes. */
    ServiceLists current();

    /** Completes soon, when the lists are no longer empty merely because the source has just started. */
    default CompletableFuture<?> firstAnswer() {
        return ANSWERED;
    }

    /** Adds a listener, which must not block. The catalog does not call it, because it follows the members. */
    default Subscription onChange(Runnable listener) {
        return () -> {};
    }
}
