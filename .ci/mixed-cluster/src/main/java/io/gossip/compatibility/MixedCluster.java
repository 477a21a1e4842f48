package io.gossip.compatibility;

import static io.gossip.compatibility.Instance.strings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A rolling upgrade, halfway: a {@link Shop} on the released jars and one on the new jars form a cluster. Each must be able to use the other,
 * and the new one must offer everything that the old one does.
 *
 * <p>{@code java MixedCluster DIRECTORY OLD_CLASS_PATH NEW_CLASS_PATH}
 */
public final class MixedCluster {

    /** Longer than a node waits for data on a connection, so that it has reported those that the other node leaves unused. */
    private static final Duration STREAM_TIMEOUT_HAS_PASSED = Duration.ofSeconds(12);

    public static void main(String[] args) throws Exception {
        Path directory = Files.createDirectories(Path.of(args[0]));
        System.out.println("Starting an old and a new instance; their logs are in " + directory);
        Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
        assertThat(properties(args[2])).as("properties and their defaults").containsAll(properties(args[1]));

        try (MixedRouting routing = new MixedRouting(properties(args[1]));
                Instance old = new Instance("old", args[1], "", directory, routing.options())) {
            Instance upgraded = new Instance("new", args[2], old.address(), directory, routing.options());
            try (upgraded) {
                findAndCall(upgraded, old);
                findAndCall(old, upgraded);
                long quiet = System.nanoTime() + STREAM_TIMEOUT_HAS_PASSED.toNanos();
                sendMessages(upgraded, old);
                sendMessages(old, upgraded);
                routing.compare(old, upgraded);
                compareActuators(old, upgraded);
                TimeUnit.NANOSECONDS.sleep(quiet - System.nanoTime());
                assertThat(upgraded.get("/rejected"))
                        .as("inputs that new has rejected")
                        .isEqualTo("0");
            }
            awaitSeen(old, "left new");
            await().untilAsserted(
                            () -> assertThat(strings(old.get("/instances/new"))).isEmpty());
            assertThat(old.get("/rejected")).as("inputs that old has rejected").isEqualTo("0");
            assertNoWarnings(old);
            assertNoWarnings(upgraded);
        }
        System.out.println(
                "The old and the new instance work together, and the new one offers all that the old one does");
    }

    private static void findAndCall(Instance caller, Instance called) throws Exception {
        String name = called.name();
        awaitSeen(caller, "joined " + name);
        await().untilAsserted(() -> assertThat(strings(caller.get("/instances/" + name)))
                .as("what %s knows of %s", caller.name(), name)
                .singleElement()
                .asString()
                .startsWith(name + "-1 " + called.url() + " ")
                .contains("version=3", "zone=north"));
        assertThat(strings(caller.post("/call/" + name, "")))
                .containsExactly(name, name + " took tea", name, name + " took milk");
        assertThat(strings(called.get("/seen"))).containsOnlyOnce("order tea", "order milk");
    }

    private static void sendMessages(Instance sender, Instance receiver) throws Exception {
        String name = sender.name();
        sender.post("/event", "");
        awaitSeen(receiver, "deploy " + name);
        assertThat(strings(sender.post("/query/" + receiver.name(), ""))).containsExactly(receiver.name());

        sender.post("/price", "");
        awaitSeen(receiver, "price tea of " + name);
        sender.post("/actuator/busenv/" + receiver.name(), "{\"name\":\"sender\",\"value\":\"" + name + "\"}");
        await().untilAsserted(() -> assertThat(receiver.get("/property/sender")).isEqualTo(name));
        sender.post("/actuator/busrefresh", "");
        awaitSeen(receiver, "refresh " + name);
    }

    private static void compareActuators(Instance old, Instance upgraded) {
        for (String endpoint : List.of("", "/gossip", "/gossip/old", "/health", "/info", "/gossippage/state")) {
            String path = "/actuator" + endpoint;
            await().untilAsserted(() -> assertThat(Fields.types(upgraded.json(path)))
                    .as("the fields of %s", path)
                    .containsAll(Fields.types(old.json(path))));
        }
        await().untilAsserted(() ->
                assertThat(meters(upgraded)).as("meters and their tags").containsAll(meters(old)));
    }

    private static Set<String> meters(Instance instance) throws Exception {
        Set<String> meters = new TreeSet<>();
        for (JsonNode name : instance.json("/actuator/metrics").path("names")) {
            if (name.asString().startsWith("gossip.")) {
                JsonNode meter = instance.json("/actuator/metrics/" + name.asString());
                meters.add(name.asString() + " in " + meter.path("baseUnit"));
                meter.path("availableTags").forEach(tag -> meters.add(name.asString() + " by " + tag.path("tag")));
            }
        }
        assertThat(meters).isNotEmpty();
        return meters;
    }

    /** The properties that the auto-configuration on a class path declares, each with its default. */
    private static List<String> properties(String classPath) throws IOException {
        String jar = Stream.of(classPath.split(File.pathSeparator))
                .filter(entry -> entry.contains("gossip-spring-boot-autoconfigure"))
                .findFirst()
                .orElseThrow();
        try (ZipFile zip = new ZipFile(jar)) {
            return JsonMapper.shared()
                    .readTree(zip.getInputStream(zip.getEntry("META-INF/spring-configuration-metadata.json")))
                    .required("properties")
                    .valueStream()
                    .map(property -> property.path("name").asString() + "=" + property.path("defaultValue"))
                    .toList();
        }
    }

    private static void awaitSeen(Instance instance, String what) {
        await().untilAsserted(() -> assertThat(strings(instance.get("/seen")))
                .as("what %s has seen", instance.name())
                .containsOnlyOnce(what));
    }

    private static void assertNoWarnings(Instance instance) throws IOException {
        assertThat(instance.log().lines())
                .as("the warnings of the node of %s, and all its errors", instance.name())
                .filteredOn(line -> line.startsWith("WARN io.gossip.") || line.startsWith("ERROR "))
                .filteredOn(line -> !line.contains(MixedRouting.EXPECTED_WARNING))
                .isEmpty();
    }
}
