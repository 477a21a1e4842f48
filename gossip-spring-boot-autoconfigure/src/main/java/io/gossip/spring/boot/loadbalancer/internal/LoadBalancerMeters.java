package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.spring.boot.loadbalancer.internal.sickness.MoveReason;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.EnumSet;

/**
 * The meters of each service that this application calls. They are read when asked for, and cost a call nothing. A service gets them
 * once it has had an instance, because a gateway may take any name from a request.
 */
final class LoadBalancerMeters implements MeterBinder {

    private final BalancedServices services;

    LoadBalancerMeters(BalancedServices services) {
        this.services = services;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        services.forEach(service -> {
            if (!service.name().fallback()) {
                service.whenItExists(() -> register(service, registry));
            }
        });
    }

    private static void register(BalancedService service, MeterRegistry registry) {
        String target = service.name().toString();
        for (MoveReason reason : EnumSet.complementOf(EnumSet.of(MoveReason.ZONE))) {
            Gauge.builder("gossip.loadbalancer.avoided", service, called -> avoided(called, reason))
                    .description("Instances that the calls of this application avoid")
                    .tags("target", target, "reason", reason.label())
                    .register(registry);
        }
        FunctionCounter.builder("gossip.loadbalancer.repeated", service, BalancedService::repeatedCalls)
                .description("Calls that were sent to another instance after a refused connection")
                .tags("target", target)
                .register(registry);
        FunctionCounter.builder("gossip.loadbalancer.crosszone", service.zones(), Zones::crossZoneCalls)
                .description("Calls that were sent to an instance in another zone")
                .tags("target", target)
                .register(registry);
        Failover failover = service.failover();
        if (failover != null) {
            register(failover.fallback(), registry);
            FunctionCounter.builder("gossip.loadbalancer.fallback", failover, Failover::calls)
                    .description("Calls that were sent to the fallback of a service")
                    .tags("target", target, "fallback", failover.fallbackName())
                    .register(registry);
        }
    }

    private static double avoided(BalancedService service, MoveReason reason) {
        return (double) service.avoided().stream()
                .filter(avoided -> avoided.reason().equals(reason.label()))
                .count();
    }
}
