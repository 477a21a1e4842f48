package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.failover.HostProcess.RemoteCaller;
import io.gossip.benchmarks.failover.HostProcess.RemoteInstance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** What chooses among the instances of a service, in the order of the table. */
enum Balancer {
    GOSSIP("Gossip", "gossip"),
    FINAGLE("Finagle", "finagle"),
    HAPROXY("HAProxy", "plain"),
    SPRING("Spring Cloud LoadBalancer", "plain");

    final String label;
    final String classPath;

    Balancer(String label, String classPath) {
        this.label = label;
        this.classPath = classPath;
    }

    /** A service that runs. */
    record Service(String name, Discovery discovery, List<RemoteInstance> instances) {}

    /** Returns a source of callers, which have this timeout. They share nothing but a proxy or a cluster. */
    Supplier<RemoteCaller> callers(Lab lab, HostProcess host, Service service, Duration timeout) {
        return switch (this) {
            case GOSSIP -> () -> host.balancedCaller(service.name, service.discovery.next());
            case FINAGLE -> () -> host.finagleCaller(service.instances);
            case HAPROXY -> {
                String proxy = startProxy(lab, service, timeout);
                yield () -> host.directCaller(proxy);
            }
            case SPRING ->
                () -> host.balancedCaller(
                        service.name,
                        Discovery.listed(service.name, service.instances).next());
        };
    }

    /** Fewest connections, active checks of the readiness probe, and passive checks of the answers. */
    private static String startProxy(Lab lab, Service service, Duration timeout) {
        int port = Lab.port();
        List<String> lines = new ArrayList<>(List.of(
                "global",
                "  maxconn 500",
                "listen " + service.name,
                "  bind 127.0.0.1:" + port,
                "  mode http",
                "  balance leastconn",
                "  timeout connect 1s",
                "  timeout client 60s",
                // Below that of the callers, or the proxy would not see a timeout.
                "  timeout server " + timeout.minusMillis(100).toMillis() + "ms",
                "  option httpchk GET /actuator/health/readiness",
                "  default-server check inter 2s downinter 5s observe layer7 error-limit 5 on-error mark-down"));
        service.instances.forEach(instance -> lines.add("  server s" + instance.port() + " " + instance.address()));
        lab.server(service.name, port, List.of("haproxy", "-db", "-f", lab.write(service.name + ".cfg", lines)));
        return "127.0.0.1:" + port;
    }
}
