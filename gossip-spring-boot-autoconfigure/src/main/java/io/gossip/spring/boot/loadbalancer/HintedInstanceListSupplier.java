package io.gossip.spring.boot.loadbalancer;

import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import io.gossip.spring.boot.loadbalancer.internal.ListCache;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.loadbalancer.core.HintBasedServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/**
 * Offers the instances with the hint of a call, if there are any. Unlike its superclass, it hides the instances that
 * take only such calls from all other calls, and does not search the list for each call.
 */
final class HintedInstanceListSupplier extends HintBasedServiceInstanceListSupplier {

    private record Groups(Map<String, List<ServiceInstance>> byHint, List<ServiceInstance> forAnyCall) {

        static Groups of(List<ServiceInstance> all) {
            return new Groups(
                    all.stream().collect(Collectors.groupingBy(Hints::of, Collectors.toUnmodifiableList())),
                    all.stream().filter(any -> !SelfReport.isHintedOnly(any)).toList());
        }

        List<ServiceInstance> with(@Nullable String hint) {
            return hint == null ? forAnyCall : byHint.getOrDefault(hint, forAnyCall);
        }
    }

    private final Hints hints;
    private final ListCache<Groups> groups = new ListCache<>(Groups::of);

    HintedInstanceListSupplier(
            ServiceInstanceListSupplier delegate, ReactiveLoadBalancer.Factory<ServiceInstance> factory) {
        super(delegate, factory);
        this.hints = new Hints(factory.getProperties(delegate.getServiceId()));
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return delegate.get().map(all -> groups.of(all).forAnyCall);
    }

    @Override
    @SuppressWarnings("rawtypes") // as Spring Cloud declares it
    public Flux<List<ServiceInstance>> get(Request request) {
        return delegate.get(request).map(all -> groups.of(all).with(hints.of(request)));
    }
}
