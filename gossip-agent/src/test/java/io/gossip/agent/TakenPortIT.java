package io.gossip.agent;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

import io.gossip.testing.Authority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class TakenPortIT {

    @ParameterizedTest
    @CsvSource({"export, services=billing", "eureka, enabled=true"})
    void aFailedStartLeavesNoThreadThatKeepsTheJvmRunning(String server, String setting, @TempDir Path folder)
            throws IOException {
        Authority.Identity identity = new Authority("regions").issueFor(Authority.newKeys("EC", 256), "localhost");
        Path certificate = Files.writeString(folder.resolve("crt"), identity.certificatePem());
        Path key = Files.writeString(folder.resolve("key"), identity.keyPem());
        Set<Thread> before = Thread.getAllStackTraces().keySet();

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatRuntimeException()
                    .isThrownBy(() -> GossipAgent.application()
                            .run(
                                    "--server.port=-1",
                                    "--gossip.bind-port=0",
                                    "--gossip.seeds=",
                                    "--spring.ssl.bundle.pem.ours.keystore.certificate=file:" + certificate,
                                    "--spring.ssl.bundle.pem.ours.keystore.private-key=file:" + key,
                                    "--gossip.agent.export.ssl-bundle=ours",
                                    "--gossip.agent.export.password=sesame",
                                    "--gossip.agent." + server + "." + setting,
                                    "--gossip.agent." + server + ".address=127.0.0.1",
                                    "--gossip.agent." + server + ".port=" + taken.getLocalPort()))
                    .withStackTraceContaining(String.valueOf(taken.getLocalPort()));
        }

        await().dontCatchUncaughtExceptions()
                .pollInSameThread()
                .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                        .filteredOn(not(before::contains))
                        .allMatch(Thread::isDaemon));
    }
}
