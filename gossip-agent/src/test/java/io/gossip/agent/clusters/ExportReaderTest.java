package io.gossip.agent.clusters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.spring.boot.internal.ListedServices;
import io.gossip.spring.boot.internal.export.Exporters;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExportReaderTest {

    static final ImportSettings WEST = new ImportSettings(
            "west", List.of(URI.create("https://a"), URI.create("https://b")), List.of("billing"), "", null);

    private static final String VALID = "{'id':'a','host':'10.0.0.1','port':80,'secure':false}";

    private final List<String> ignored = new ArrayList<>();
    private ImportQuota quota = ImportQuota.ALL;

    @Test
    void anExportNeverChoosesItsNamesOrItsZonesHere() throws IOException {
        Map<String, List<ProxiedInstance>> services = read("""
                {'later':1, 'services':{'orders':[%s], 'BILLING':[{'id':'a', 'service':'orders', 'host':'[fd00::1]', 'port':443,
                'secure':true, 'metadata':{'zone':'a', 'gossip-imported-from':'east', 'gossip-stale':'true', 'weight':'3'}}]}}
                """.formatted(VALID));

        assertThat(services).containsOnlyKeys("billing-west");
        assertThat(services.get("billing-west"))
                .containsExactly(new ProxiedInstance(
                        "billing-west",
                        "a",
                        "fd00::1",
                        "",
                        443,
                        true,
                        "UP",
                        1,
                        Map.of("zone", "west/a", "gossip-imported-from", "west", "weight", "3"),
                        Map.of()));
        assertThat(ignored).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                VALID,
                "null",
                "[]",
                "{}",
                "{'id':'','host':'h','port':80,'secure':false}",
                "{'id':'gossip-import','host':'h','port':0,'secure':false}",
                "{'id':'b','host':'me@h/\\n','port':80,'secure':false}",
                "{'id':'b','host':'h','port':99999999999,'secure':false}",
                "{'id':'b','host':'h','port':'http','secure':false}",
                "{'id':'b','host':'h','port':80,'secure':false,'metadata':{'a':{}}}",
                "{'id':'b','host':'h','port':80,'secure':false,'metadata':{'a':'LARGE'}}"
            })
    void anInvalidInstanceIsLeftOutAndReported(String invalid) throws IOException {
        String second = invalid.replace("LARGE", "x".repeat(ListedServices.MAX_INSTANCE_BYTES));

        assertThat(read("{'services':{'billing':[" + VALID + "," + second + "]}}")
                        .get("billing-west"))
                .extracting(ProxiedInstance::id)
                .containsExactly("a");
        assertThat(ignored).singleElement().asString().doesNotContain("\n");
    }

    @Test
    void aServiceThatIsNotExportedIsEmptyAndReported() throws IOException {
        assertThat(read("{'services':{}}")).isEqualTo(Map.of("billing-west", List.of()));
        assertThat(ignored).containsExactly("billing: that cluster does not export it");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "<html>", "{}", "[]", "null", "{'services':[]}", "{'live':{}}", "{'services':{'billing':["})
    void anAnswerThatIsNoExportDoesNotPassForAnEmptyOne(String answer) {
        assertThatIOException().isThrownBy(() -> read(answer)).withMessageContaining("no export");
    }

    @Test
    void anAnswerBeyondALimitIsRefusedAsAWhole() {
        String two = "{'services':{'billing':[" + VALID + "," + VALID.replace("'a'", "'b'") + "]}}";
        assertThatIOException().isThrownBy(() -> read(two + " ".repeat(ListedServices.MAX_BYTES)));
        assertThatIOException().isThrownBy(() -> read("{'services':{'other':[" + "{},".repeat(600_000) + "{}]}}"));
        assertThatIOException().isThrownBy(() -> read("[".repeat(100_000)));

        quota = new ImportQuota(1, 1_000);
        assertThatIOException().isThrownBy(() -> read(two)).withMessageContaining("1 instances");
        quota = new ImportQuota(2, 100);
        assertThatIOException().isThrownBy(() -> read(two)).withMessageContaining("100 bytes");
    }

    private Map<String, List<ProxiedInstance>> read(String json) throws IOException {
        return new ExportReader(WEST, quota, (service, reason) -> ignored.add(service + ": " + reason))
                .read(new Exporters.Download(null, json.replace('\'', '"').getBytes(UTF_8), true));
    }
}
