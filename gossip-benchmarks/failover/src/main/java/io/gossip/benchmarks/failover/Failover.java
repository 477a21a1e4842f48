package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.failover.HostProcess.RemoteCaller;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Two services of three instances and a caller each. An instance of one is killed, and one of the other frozen. The result has a line for
 * each caller: event, seconds watched, and the milliseconds from the event to the beginning of each failed call.
 */
public final class Failover {

    /** How many seconds calls are watched. */
    private static final int QUICK = 15;

    private static final int SLOW = 90;
    private static final int INSTANCES = 3;
    private static final int CALLS_PER_SECOND = 50;
    private static final long WARM_UP_MILLIS = 5_000;
    private static final int READY_SECONDS = 120;

    /** What happens to one instance. */
    enum Event {
        KILL,
        STOP
    }

    /** What is compared, in the order of the table. */
    enum Variant {
        GOSSIP("Gossip", Registry.GOSSIP, QUICK),
        /** Health checks every second, which is the least that Consul allows, and no cache in the load balancer. */
        CONSUL_TUNED(
                "Consul, tuned",
                Registry.CONSUL,
                QUICK,
                "spring.cloud.consul.discovery.health-check-interval=1s",
                "spring.cloud.consul.discovery.health-check-timeout=1s",
                "spring.cloud.loadbalancer.cache.enabled=false"),
        /** The shortest session that a ZooKeeper server grants by default, and no cache in the load balancer. */
        ZOOKEEPER_TUNED(
                "ZooKeeper, tuned",
                Registry.ZOOKEEPER,
                QUICK,
                "spring.cloud.zookeeper.session-timeout=4s",
                "spring.cloud.loadbalancer.cache.enabled=false"),
        /** Every interval is 1 s, three heartbeats may be missed as by default, and nothing is cached or preserved. */
        EUREKA_TUNED(
                "Eureka, tuned",
                Registry.EUREKA,
                QUICK,
                "eureka.server.enable-self-preservation=false",
                "eureka.server.eviction-interval-timer-in-ms=1000",
                "eureka.server.use-read-only-response-cache=false",
                "eureka.instance.lease-renewal-interval-in-seconds=1",
                "eureka.instance.lease-expiration-duration-in-seconds=3",
                "eureka.client.registry-fetch-interval-seconds=1",
                "spring.cloud.loadbalancer.cache.enabled=false"),
        CONSUL("Consul", Registry.CONSUL, SLOW),
        ZOOKEEPER("ZooKeeper", Registry.ZOOKEEPER, SLOW),
        EUREKA("Eureka", Registry.EUREKA, SLOW);

        final String label;
        private final Registry registry;
        private final int seconds;

        @SuppressWarnings("ImmutableEnumChecker") // it is one of List.of
        private final List<String> properties;

        Variant(String label, Registry registry, int seconds, String... properties) {
            this.label = label;
            this.registry = registry;
            this.seconds = seconds;
            this.properties = List.of(properties);
        }
    }

    private Failover() {}

    /**
     * Measures.
     *
     * @param args the number of tries, and the variants
     */
    public static void main(String[] args) {
        int tries = Integer.parseInt(args[0]);
        List<Variant> variants = args.length == 1
                ? List.of(Variant.values())
                : Stream.of(args)
                        .skip(1)
                        .map(name -> Variant.valueOf(name.toUpperCase(Locale.ROOT)))
                        .toList();
        variants.forEach(variant -> Results.write(Results.name(variant), List.of()));
        for (int number = 1; number <= tries; number++) {
            // Tuned registries keep the processor busy, and their short timeouts expire if they have to share it.
            for (Variant variant : watchedFor(QUICK, variants)) {
                measure(List.of(variant), number);
            }
            measure(watchedFor(SLOW, variants), number);
        }
    }

    private static List<Variant> watchedFor(int seconds, List<Variant> variants) {
        return variants.stream().filter(variant -> variant.seconds == seconds).toList();
    }

    /** All have started before any is measured, because a start takes all processor time there is. */
    private static void measure(List<Variant> variants, int number) {
        Lab.progress("starting " + variants + ", try " + number);
        List<Cluster> clusters =
                variants.stream().map(variant -> new Cluster(variant, number)).toList();
        try {
            List<Cluster> started = Lab.sideBySide(clusters, cluster -> cluster.attempt(cluster::start)).stream()
                    .flatMap(Optional::stream)
                    .toList();
            Lab.progress("calling");
            Lab.sideBySide(started, cluster -> cluster.attempt(cluster::measure));
        } finally {
            clusters.forEach(cluster -> cluster.lab.close());
        }
    }

    /** A service, and the process of the instance to which the event happens. */
    private record Service(Event event, HostProcess victim, RemoteCaller caller) {}

    /** The processes of one try. */
    private static final class Cluster {

        private final Variant variant;
        private final Lab lab;
        private final List<Service> services = new ArrayList<>();

        Cluster(Variant variant, int number) {
            this.variant = variant;
            lab = new Lab("dead/" + Results.name(variant) + "-" + number);
        }

        /** If one cluster fails, the others go on. */
        Optional<Cluster> attempt(Runnable step) {
            try {
                step.run();
                return Optional.of(this);
            } catch (RuntimeException e) {
                Lab.progress(variant + " failed: " + e);
                return Optional.empty();
            }
        }

        void start() {
            String classPath = variant.registry.classPath();
            Supplier<Discovery> registry = variant.registry.start(lab, variant.properties);
            HostProcess survivors = lab.host("survivors", classPath);
            services.addAll(Lab.sideBySide(List.of(Event.values()), event -> {
                String name = "inventory-" + Results.name(event);
                Discovery discovery = registry.get().with(variant.properties);
                HostProcess victim = lab.host(name, classPath);
                for (int i = 0; i < INSTANCES; i++) {
                    (i == 1 ? victim : survivors).instance(name, Lab.port(), discovery.next());
                }
                return new Service(event, victim, survivors.balancedCaller(name, discovery.next()));
            }));
        }

        void measure() {
            List<String> lines = new ArrayList<>(Results.read(Results.name(variant)));
            Lab.sideBySide(services, this::measure).forEach(lines::add);
            Results.write(Results.name(variant), lines);
        }

        private String measure(Service service) {
            service.caller.start(CALLS_PER_SECOND);
            Lab.sleepUntil(System.currentTimeMillis() + WARM_UP_MILLIS);
            if (!Lab.await(READY_SECONDS, () -> isWarm(service.caller))) {
                throw new IllegalStateException("the caller does not reach all instances; see " + lab.file(""));
            }
            Lab.progress(variant + ": " + service.event);
            long at = System.currentTimeMillis();
            service.victim.signal(service.event.name());
            long end = at + variant.seconds * 1_000L;
            Lab.sleepUntil(end + Caller.TIMEOUT.toMillis() + 500);
            return service.event + "\t" + variant.seconds + "\t" + failures(service.caller, at, end);
        }

        /** Calls that were already running when it happened count as begun at that moment. */
        private static String failures(RemoteCaller caller, long at, long end) {
            return caller.callsEndedSince(at).stream()
                    .filter(call -> call.failed() && call.began() < end)
                    .map(call -> Long.toString(Math.max(0, call.began() - at)))
                    .collect(Collectors.joining(","));
        }

        /** Whether no call has failed for some seconds, and all instances are being called. */
        private static boolean isWarm(RemoteCaller caller) {
            long now = System.currentTimeMillis();
            List<Call> recent = caller.callsEndedSince(now - WARM_UP_MILLIS);
            Map<Integer, Long> lastSecond = recent.stream()
                    .filter(call -> call.ended() > now - 1_000)
                    .collect(Collectors.groupingBy(Call::port, Collectors.counting()));
            return recent.stream().noneMatch(Call::failed)
                    && lastSecond.values().stream()
                                    .filter(calls -> calls >= CALLS_PER_SECOND / INSTANCES / 2)
                                    .count()
                            == INSTANCES;
        }
    }
}
