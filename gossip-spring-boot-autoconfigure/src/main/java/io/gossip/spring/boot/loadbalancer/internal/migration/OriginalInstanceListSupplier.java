package io.gossip.spring.boot.loadbalancer.internal.migration;

import io.gossip.spring.boot.internal.migration.OriginalInstances;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.ListCache;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.util.context.Context;

/**
 * The top of the starter's suppliers in an application with another registry. Every load balancer but the starter's
 * gets the {@link OriginalLists}. The subscription tells them apart, because a load balancer need not be a bean:
 * gateways for grey releases often create theirs in a filter.
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
public final class OriginalInstanceListSupplier extends DelegatingServiceInstanceListSupplier {

    /** The context of a subscriber that wants the cluster's objects. */
    public static final Context BYPASS = Context.of(OriginalInstanceListSupplier.class, true);

    private final OriginalLists lists;
    private final ServiceInstanceListSupplier listed;

    /** @param chain adds the suppliers that narrow the list, which must not narrow it to an unlisted instance */
    public OriginalInstanceListSupplier(
            ServiceInstanceListSupplier all,
            BalancedService service,
            UnaryOperator<ServiceInstanceListSupplier> chain,
            OriginalInstances originals) {
        super(chain.apply(all));
        this.lists = new OriginalLists(originals);
        ListCache<List<ServiceInstance>> withoutUnlisted = new ListCache<>(instances -> {
            service.aliases(lists.byOriginalAddress(instances));
            return lists.withoutUnlisted(instances);
        });
        this.listed = chain.apply(new DelegatingServiceInstanceListSupplier(all) {
            @Override
            public Flux<List<ServiceInstance>> get() {
                return all.get().map(withoutUnlisted::of);
            }
        });
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return answer(ServiceInstanceListSupplier::get);
    }

    @Override
    public Flux<List<ServiceInstance>> get(Request request) {
        return answer(supplier -> supplier.get(request));
    }

    private Flux<List<ServiceInstance>> answer(Function<ServiceInstanceListSupplier, Flux<List<ServiceInstance>>> ask) {
        return Flux.deferContextual(context -> context.hasKey(OriginalInstanceListSupplier.class)
                ? ask.apply(delegate)
                : ask.apply(listed).map(lists::withOriginals));
    }
}
