package io.gossip.applications.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManifestsTest {

    @Test
    void theManualLinksToTheManifestsThatAreTested() {
        assertThat(Manual.text())
                .contains("](../deploy/kubernetes)", "](../deploy/kubernetes/inventory.yaml)")
                .contains("kubectl apply -f deploy/kubernetes/gossip.yaml -f deploy/kubernetes/calls.yaml");
    }

    @Test
    void theStorefrontAndTheAgentsHaveTheSameSettings() throws IOException {
        String inventory = read("inventory.yaml").replaceAll("(?m)^ *#.*\n| +#.*", "");
        assertThat(read("storefront.yaml")).isEqualTo(inventory.replace("inventory", "storefront"));
        String agent = inventory.replace("inventory", "gossip-agent").replace("port: http", "port: page");
        assertThat(read("agent.yaml"))
                .contains(agent.substring(agent.indexOf("  strategy:"), agent.indexOf("image:")))
                .endsWith(
                        agent.substring(agent.indexOf("- { name: GOSSIP_SEEDS"), agent.indexOf("---\napiVersion: v1")));
    }

    @Test
    void noManifestSetsAUserIdBecauseOpenShiftAssignsIt() throws IOException {
        try (Stream<Path> manifests = Files.list(Namespace.MANIFESTS)) {
            assertThat(manifests)
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("runAsUser:"));
        }
    }

    private static String read(String manifest) throws IOException {
        return Files.readString(Namespace.MANIFESTS.resolve(manifest));
    }
}
