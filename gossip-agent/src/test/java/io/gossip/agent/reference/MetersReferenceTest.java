package io.gossip.agent.reference;

import static io.gossip.agent.reference.Page.code;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.micrometer.MemberGauges;
import io.gossip.micrometer.MicrometerMetrics;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.actuate.GossipMetricsAutoConfiguration;
import io.gossip.spring.boot.internal.source.EmergencyFile;
import io.gossip.spring.boot.loadbalancer.internal.BalancedServices;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

/** Generates {@code docs/reference/meters.md} from a registry in which every part has registered its meters. */
class MetersReferenceTest {

    private static final Map<Meter.Type, String> TYPES = Map.of(
            Meter.Type.COUNTER, "counter",
            Meter.Type.GAUGE, "gauge",
            Meter.Type.TIMER, "timer",
            Meter.Type.DISTRIBUTION_SUMMARY, "summary");

    /** Their values are names that the user has chosen. */
    private static final Set<String> OPEN_TAGS = Set.of("target", "fallback", "import");

    private static final String OBSERVATIONS = "import io.micrometer.observation.Observation;";

    private final Map<String, List<Meter.Id>> meters = registered();
    private final List<String> observations =
            Code.find(OBSERVATIONS, "(?:observation|createNotStarted|start)\\(\\s*\"([^\"]+)\"");

    @Test
    void thePageListsTheMetersAndObservations() throws IOException {
        Page page = new Page("meters.md");
        meters.forEach((name, ids) -> page.put(
                "meter " + name,
                code(name),
                TYPES.get(ids.get(0).getType()),
                Objects.toString(ids.get(0).getBaseUnit(), ""),
                tags(ids)));
        String tags = Page.codes(Code.find(OBSERVATIONS, "CardinalityKeyValue\\(\\s*\"([^\"]+)\""));
        observations.forEach(name -> page.put("observation " + name, code(name), tags));

        page.check();
    }

    /** Finds the meters of a class that {@link #registered} does not know, or that need a condition it does not meet. */
    @Test
    void theRegistryHasEveryMeterOfTheSources() {
        List<String> names = Code.find(
                "import io.micrometer.core",
                "(?:builder|counter|gauge|timeGauge|timer|summary|bytes)\\(\\s*\"(gossip\\.[^\"]+)\"");

        assertThat(meters.keySet()).containsExactlyInAnyOrderElementsOf(names);
    }

    private static String tags(List<Meter.Id> ids) {
        Map<String, Set<String>> values = new TreeMap<>();
        for (Meter.Id id : ids) {
            for (Tag tag : id.getTags()) {
                values.computeIfAbsent(tag.getKey(), first -> new TreeSet<>()).add(tag.getValue());
            }
        }
        return values.entrySet().stream()
                .map(tag -> code(tag.getKey())
                        + (OPEN_TAGS.contains(tag.getKey()) ? "" : ": " + Page.codes(tag.getValue())))
                .collect(Collectors.joining("; "));
    }

    /** Nothing here opens a socket: the exporter and the importer are created, but not started. */
    private static Map<String, List<Meter.Id>> registered() {
        MeterRegistry registry = new SimpleMeterRegistry();
        MockEnvironment environment = new MockEnvironment()
                .withProperty("gossip.loadbalancer.fallbacks.billing", "billing-west")
                .withProperty("gossip.agent.export.services", "billing")
                .withProperty("gossip.agent.export.ssl-bundle", "regions")
                .withProperty("gossip.agent.imports.west.urls", "https://localhost")
                .withProperty("gossip.agent.imports.west.services", "billing");

        new MemberGauges(Code.node(new MicrometerMetrics(registry, Tags.empty())), registry, Tags.empty(), 3);

        BalancedServices services = new BalancedServices(
                GossipProperties.of(Binder.get(environment)).loadbalancer(),
                service -> List.of(),
                Map::of,
                () -> 0,
                () -> 0);
        services.grpc("billing", () -> null);
        ((MeterBinder) Code.create("spring.boot.loadbalancer.internal.LoadBalancerMeters", services)).bindTo(registry);

        EmergencyFile emergency = new EmergencyFile("emergency.yml", null);
        ((MeterBinder) Code.call(new GossipMetricsAutoConfiguration(), "gossipEmergencyGauge", emergency))
                .bindTo(registry);

        Object configuration = Code.create("agent.clusters.ExportImportConfiguration");
        Code.call(configuration, "exportServer", null, null, registry, environment);
        Code.call(configuration, "importer", null, null, null, registry, environment);

        return registry.getMeters().stream().map(Meter::getId).collect(Collectors.groupingBy(Meter.Id::getName));
    }
}
