package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.serf.MemberEvent;
import io.gossip.testing.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A training run for an AOT cache, which exits before the application starts. */
@Tag("slow")
class TrainingRunIT {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void opensNoSocketAndJoinsNoCluster(boolean secretsAreMissing) throws Exception {
        int port = FreePorts.first();
        List<String> joined = new CopyOnWriteArrayList<>();
        try (GossipNode cluster = Gossip.builder()
                .bind("127.0.0.1", port)
                .label("test-" + port)
                .onEvent(event -> joined.add(((MemberEvent) event).member().name()))
                .start()) {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-Dspring.context.exit=onRefresh",
                    "-cp",
                    System.getProperty("java.class.path"),
                    TestApplication.class.getName()));
            // The port is taken, so the process would fail if it tried to bind it.
            command.addAll(TestApplication.arguments("inventory", port));
            command.remove("--gossip.port-fallback=9");
            if (secretsAreMissing) {
                command.addAll(List.of(
                        "--gossip.encryption.key=${ABSENT_KEY:}",
                        "--gossip.ssl.bundle=cluster",
                        "--spring.ssl.bundle.pem.cluster.reload-on-update=true",
                        "--spring.ssl.bundle.pem.cluster.keystore.certificate=absent/node.pem",
                        "--spring.ssl.bundle.pem.cluster.keystore.private-key=absent/node.key",
                        "--spring.ssl.bundle.pem.cluster.truststore.certificate=absent/authority.pem"));
            }
            Process process = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).isZero();
            assertThat(joined).containsExactly(cluster.serf().self().name());
        }
    }
}
