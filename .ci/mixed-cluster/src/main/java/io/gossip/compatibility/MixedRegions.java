package io.gossip.compatibility;

import static io.gossip.compatibility.MixedAgents.assertOffersAll;
import static io.gossip.compatibility.MixedAgents.awaitService;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.compatibility.Agent.Running;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.awaitility.Awaitility;
import tools.jackson.databind.json.JsonMapper;

/**
 * A released and a new agent export the services of one cluster. In a second cluster, each version imports them from the other version.
 *
 * <p>{@code java MixedRegions DIRECTORY OLD.jar NEW.jar}
 */
public final class MixedRegions {

    static final String PASSWORD = "open-sesame";

    private static final String EXPORT = "/v1/services";
    private static final String AUTHORIZATION = "Authorization";
    private static final String BASIC = "Basic " + Base64.getEncoder().encodeToString((":" + PASSWORD).getBytes(UTF_8));

    public static void main(String[] args) throws Exception {
        Path directory = Files.createDirectories(Path.of(args[0]).toAbsolutePath());
        System.out.println("Starting old and new exporters and importers; their logs are in " + directory);
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
        Path keystore = trustedKeystore(directory);
        Agent old = new Agent("old", Path.of(args[1]), directory);
        Agent upgraded = new Agent("new", Path.of(args[2]), directory);

        try (Backend backend = new Backend()) {
            backend.failChecks();
            Running oldExporter = old.exporter("", "billing", 0, backend, keystore);
            Running newExporter = upgraded.exporter(oldExporter.address(), "ledger", 0, backend, keystore);
            for (Running exporter : List.of(oldExporter, newExporter)) {
                exporter.export(AUTHORIZATION, BASIC).assertStatus(503, "GET", EXPORT, "");
            }
            backend.passChecks();
            Running oldImporter = old.importer("", newExporter, keystore);
            Running newImporter = upgraded.importer(oldImporter.address(), oldExporter, keystore);

            for (String by : List.of("-by-old", "-by-new")) {
                List<Running> importers = List.of(oldImporter, newImporter);
                awaitService(importers, "billing" + by, "old-exporter:" + backend.port());
                awaitService(importers, "ledger" + by, "127.0.0.1:8443:8443");
            }
            assertOffersAll("the export", () -> answers(oldExporter), () -> answers(newExporter));
            compareImports(oldImporter, newImporter, "gossip-imported-from");
            compareMetrics(oldExporter, newExporter, "gossip_export_refused_total");
            compareMetrics(oldImporter, newImporter, "gossip_import_age_seconds", "gossip_import_errors_total");

            // Killed, because an exporter that stops in an orderly way first withdraws its own service.
            oldExporter.jvm().process().destroyForcibly();
            newExporter.jvm().process().destroyForcibly();
            compareImports(oldImporter, newImporter, "gossip-stale");

            // Its seed is dead, so its export stays partial.
            Http partial = newExporter.export(AUTHORIZATION, BASIC);
            newExporter.jvm().awaitExitStatus();
            Running alone = upgraded.exporter(
                    oldExporter.address(), "ledger", URI.create(partial.url()).getPort(), backend, keystore);
            assertIgnores(oldImporter, partial);
            awaitService(List.of(oldImporter), "billing-by-old", "old-exporter:" + backend.port());
            alone.jvm().process().destroyForcibly();
            MixedAgents.stop(oldImporter, newImporter);
        }
        System.out.println(
                "Old and new agents import from each other, and the new ones offer all that the old ones do");
    }

    /** Returns when the importer has taken a partial export for a failure a few times. */
    private static void assertIgnores(Running importer, Http exporter) throws Exception {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(exporter.send("GET", EXPORT, "").body())
                        .startsWith("{\"live\":{\"billing\":[],\"ledger\":[{"));
        double before = errors(importer);
        await().until(() -> errors(importer) >= before + 3);
    }

    private static double errors(Running importer) throws Exception {
        return importer.web()
                .get("/actuator/prometheus")
                .lines()
                .filter(line -> line.startsWith("gossip_import_errors_total"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /** The statuses, the headers that importers read, and the document. */
    private static List<String> answers(Running exporter) throws Exception {
        Http importer = exporter.export(AUTHORIZATION, BASIC);
        HttpResponse<String> whole = importer.send("GET", EXPORT, "");
        String tag = whole.headers().firstValue("ETag").orElse("none");
        List<String> lines = new ArrayList<>(Fields.ofJson(whole.body()));
        lines.add("the whole list: " + head(whole));
        lines.add("a known list: " + head(exporter.export(AUTHORIZATION, BASIC, "If-None-Match", tag)));
        lines.add("compressed: " + head(exporter.export(AUTHORIZATION, BASIC, "Accept-Encoding", "gzip")));
        lines.add("without the password: " + head(exporter.export()));
        lines.add("another path: " + head(importer.send("GET", "/actuator", "")));
        lines.add("another method: " + head(importer.send("POST", EXPORT, "{}")));
        return lines;
    }

    private static String head(Http client) throws Exception {
        return head(client.send("GET", EXPORT, ""));
    }

    private static String head(HttpResponse<String> response) {
        return MixedAgents.head(response)
                + List.of("Cache-Control", "Content-Encoding", "WWW-Authenticate").stream()
                        .map(response.headers()::allValues)
                        .toList();
    }

    /** What each version offers is read by the other one, once it has this metadata. */
    private static void compareImports(Running old, Running upgraded, String metadata) {
        await().untilAsserted(() -> assertThat(imported(upgraded, "by-old")).anyMatch(any -> any.contains(metadata)));
        assertOffersAll("the imported instances", () -> imported(upgraded, "by-old"), () -> imported(old, "by-new"));
    }

    private static List<String> imported(Running reader, String name) throws Exception {
        String instances = JsonMapper.shared()
                .readTree(reader.file())
                .path("services")
                .path("billing-" + name)
                .toString();
        return Fields.ofJson(instances.replace(name, "west"), path -> path.endsWith(".member"));
    }

    private static void compareMetrics(Running old, Running upgraded, String... expected) throws Exception {
        assertThat(MixedAgents.metrics(old.web())).contains(expected);
        assertOffersAll(
                "metrics and their labels",
                () -> MixedAgents.metrics(old.web()),
                () -> MixedAgents.metrics(upgraded.web()));
    }

    /** Creates one key and certificate for all agents, and makes this program trust it. */
    private static Path trustedKeystore(Path directory) throws Exception {
        Path keystore = directory.resolve("regions.p12");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-keystore",
                keystore.toString(),
                "-storepass",
                PASSWORD));
        command.addAll(List.of("-genkeypair -keyalg EC -dname CN=agent -ext san=ip:127.0.0.1".split(" ")));
        Jvm keytool = new Jvm(new ProcessBuilder(command).redirectErrorStream(true), directory.resolve("keytool.log"));
        assertThat(keytool.awaitExitStatus()).as(keytool.log()).isZero();
        System.setProperty("javax.net.ssl.trustStore", keystore.toString());
        System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
        return keystore;
    }
}
