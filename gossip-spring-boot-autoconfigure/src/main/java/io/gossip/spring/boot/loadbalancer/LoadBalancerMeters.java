package io.gossip.spring.boot.loadbalancer;

import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.BalancedServices;
import io.gossip.spring.boot.loadbalancer.internal.Reason;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/** The meters of each service that this application calls. They are read when asked for, and cost a call nothing. */
final class LoadBalancerMeters implements MeterBinder {

    private final BalancedServices services;

    LoadBalancerMeters(BalancedServices services) {
        this.services = services;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        services.forEach(service -> register(service, registry));
    }

    private static void register(BalancedService service, MeterRegistry registry) {
        for (Reason reason : Reason.values()) {
            Gauge.builder("gossip.loadbalancer.avoided", service, called -> avoided(called, reason))
                    .description("Instances that the calls of this application avoid")
                    .tags("target", service.name(), "reason", reason.label())
                    .register(registry);
        }
        FunctionCounter.builder("gossip.loadbalancer.repeated", service, BalancedService::repeatedCalls)
                .description("Calls that were sent to another instance after a refused connection")
                .tags("target", service.name())
                .register(registry);
    }

    private static double avoided(BalancedService service, Reason reason) {
        return (double) service.avoided().stream()
                .filter(avoided -> avoided.reason().equals(reason.label()))
                .count();
    }
}
