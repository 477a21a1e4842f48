package io.gossip.benchmarks;

import io.gossip.internal.ProcessWatch;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.BalancedServices;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.choice.RankingLoadBalancer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Threads;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;

/** What it costs to choose an instance and to record the result of its call, without the suppliers and the HTTP client. */
@State(Scope.Benchmark)
@Threads(2)
@SuppressWarnings("NullAway.Init") // JMH calls prepare() first
public class ChoiceBenchmark extends MicroBenchmark {

    /** How many instances the service has. */
    @Param({"10", "1000"})
    public int instances;

    /** How many of them answer with errors. */
    @Param({"0", "1"})
    public int sick;

    private List<ServiceInstance> offered;
    private BalancedService service;
    private RankingLoadBalancer balancer;
    private final Request<?> request = new DefaultRequest<>();

    /** Makes the service. */
    @Setup
    public void prepare() {
        offered = IntStream.rangeClosed(1, instances)
                .<ServiceInstance>mapToObj(port -> new GossipServiceInstance(new io.gossip.discovery.ServiceInstance(
                        "i" + port, "stock", "10.0.0.1", port, false, Map.of("zone", "a"), "node-" + port)))
                .toList();
        Connectivity connectivity =
                new Connectivity(true, new AllRunning(), address -> new CompletableFuture<>(), System::nanoTime);
        GossipProperties.Loadbalancer settings = new GossipProperties.Loadbalancer(true, true, true);
        service = new BalancedServices(settings, name -> offered, Map::of, System::nanoTime, Math::random)
                .http("stock", connectivity, () -> null);
        balancer = new RankingLoadBalancer(
                service,
                new AtomicInteger()::incrementAndGet,
                () -> ServiceInstanceListSuppliers.from("stock", offered.toArray(ServiceInstance[]::new)),
                new Hints(null),
                null);
    }

    /**
     * One call.
     *
     * @return its instance
     */
    @Benchmark
    public ServiceInstance chooseAndRecord() {
        ServiceInstance chosen = Objects.requireNonNull(
                Objects.requireNonNull(balancer.choose(request).block()).getServer());
        Object call = new Object();
        service.detector().started(InstanceAddress.of(chosen), call);
        service.ended(call, chosen.getPort() <= sick ? Outcome.FAILED : Outcome.SUCCEEDED);
        return chosen;
    }

    private static final class AllRunning implements ProcessWatch {

        @Override
        public void keep(String member) {}

        @Override
        public boolean isOpen(String member) {
            return true;
        }

        @Override
        public boolean isGone(String member) {
            return false;
        }

        @Override
        public long version() {
            return 0;
        }
    }
}
