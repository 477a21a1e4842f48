package io.gossip.spring.boot.internal.source;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The node's own view. Its first answer is the end of the node's first join, also after the node has started again. */
public final class CatalogSource implements InstanceSource {

    private record Wrapped(Catalog catalog, ServiceLists lists) {}

    private final ServiceCatalog catalog;
    private final Supplier<CompletableFuture<?>> firstJoin;
    private volatile Wrapped last = new Wrapped(Catalog.EMPTY, ServiceLists.NONE);

    public CatalogSource(ServiceCatalog catalog, Supplier<CompletableFuture<?>> firstJoin) {
        this.catalog = catalog;
        this.firstJoin = firstJoin;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a catalog stays the same object until it changes
    public ServiceLists current() {
        Catalog now = catalog.current();
        Wrapped known = last;
        if (known.catalog != now) {
            known = new Wrapped(now, ServiceLists.of(now));
            last = known;
        }
        return known.lists;
    }

    @Override
    public CompletableFuture<?> firstAnswer() {
        return firstJoin.get();
    }
}
