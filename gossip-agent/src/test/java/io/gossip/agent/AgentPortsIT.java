package io.gossip.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.agent.internal.Http;
import io.gossip.testing.Authority;
import io.gossip.testing.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;

/** What an agent with all its web servers reveals on them. */
class AgentPortsIT {

    private static final int WEB = FreePorts.first();
    private static final int MANAGEMENT = WEB + 1;
    private static final int EUREKA = WEB + 2;
    private static final int EXPORT = WEB + 3;
    private static final int CLOSED = WEB + 4;

    private static ConfigurableApplicationContext agent;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Authority authority = new Authority("regions");
        Authority.Identity identity = authority.issueFor(Authority.newKeys("EC", 256), "localhost");
        String bundle = "--spring.ssl.bundle.pem.ours.";
        agent = GossipAgent.application()
                .run(
                        "--gossip.bind-port=0",
                        "--gossip.seeds=",
                        "--gossip.encryption.key=MDEyMzQ1Njc4OWFiY2RlZg==",
                        "--gossip.registration.drain-delay=0",
                        "--gossip.registration.metadata.password=metadata-secret",
                        "--server.port=" + WEB,
                        "--management.server.port=" + MANAGEMENT,
                        "--management.endpoints.web.exposure.include=*",
                        "--management.endpoint.env.show-values=always",
                        "--management.endpoint.configprops.show-values=always",
                        bundle + "keystore.certificate=" + write(folder.resolve("crt"), identity.certificatePem()),
                        bundle + "keystore.private-key=" + write(folder.resolve("key"), identity.keyPem()),
                        bundle + "truststore.certificate=" + write(folder.resolve("ca"), authority.pem()),
                        "--gossip.agent.eureka.enabled=true",
                        "--gossip.agent.eureka.port=" + EUREKA,
                        "--gossip.agent.eureka.address=127.0.0.1",
                        "--gossip.agent.eureka.warm-up=0s",
                        "--gossip.agent.eureka.password=eureka-secret",
                        "--gossip.agent.eureka.servers=http://ann:server-secret@127.0.0.1:" + CLOSED + "/eureka/",
                        "--gossip.agent.export.services=gossip-agent",
                        "--gossip.agent.export.address=127.0.0.1",
                        "--gossip.agent.export.port=" + EXPORT,
                        "--gossip.agent.export.ssl-bundle=ours",
                        "--gossip.agent.export.password='${from.a.variable}'",
                        "--from.a.variable=export-secret",
                        "--gossip.agent.export.acceptedPassword=accepted-secret",
                        "--gossip.agent.imports.west.urls=https://localhost:" + CLOSED,
                        "--gossip.agent.imports.west.services=billing",
                        "--gossip.agent.imports.west.password=import-secret",
                        "--one.command=agent --password=accepted-secret",
                        "--another.command=agent --password=import-secret");
    }

    @AfterAll
    static void stop() {
        agent.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"env", "configprops", "gossip", "gossippage/state", "gossiptargets"})
    void noEndpointShowsAPassword(String endpoint) {
        await().untilAsserted(() -> assertThat(send(MANAGEMENT, "GET /actuator/" + endpoint + " HTTP/1.0"))
                .startsWith("HTTP/1.1 200")
                .contains("******")
                .doesNotContainPattern("(metadata|eureka|server|export|accepted|import)-secret"));
    }

    @Test
    void anyoneCanListTheServicesAlthoughTheClusterIsEncrypted() {
        await().untilAsserted(() -> assertThat(send(MANAGEMENT, "GET /actuator/gossip HTTP/1.0"))
                .contains("\"encrypted\":true", "\"services\":{\"gossip-agent\""));
    }

    @Test
    void exportsAndEurekaClientsGetThePasswordsInMetadata() {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            assertThat(send(EXPORT, "GET /v1/services HTTP/1.0\r\nAuthorization: " + Http.basic("a:export-secret")))
                    .contains("metadata-secret");
            assertThat(send(EUREKA, "GET /eureka/apps HTTP/1.0\r\nAuthorization: " + Http.basic("a:eureka-secret")))
                    .contains("metadata-secret");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /% HTTP/1.0",
                "GET /{ HTTP/1.0",
                "GET /../a HTTP/1.0",
                "GET / HTTP/1.1",
                "GET / HTTP/7.0",
                "TRACE / HTTP/1.0",
                "GET /WEB-INF/a HTTP/1.0"
            })
    void noPortAnswersWithTheErrorPageOfTomcat(String request) throws IOException {
        for (int port : List.of(WEB, MANAGEMENT, EUREKA, EXPORT)) {
            assertThat(send(port, request))
                    .as("port %d", port)
                    .containsPattern("^HTTP/1.1 [45]")
                    .doesNotContain("Tomcat", "<html", "Exception");
        }
    }

    private static String send(int port, String request) throws IOException {
        SocketFactory sockets = port == EXPORT
                ? agent.getBean(SslBundles.class)
                        .getBundle("ours")
                        .createSslContext()
                        .getSocketFactory()
                : SocketFactory.getDefault();
        try (Socket socket = sockets.createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write((request + "\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static String write(Path file, String text) throws IOException {
        return "file:" + Files.writeString(file, text);
    }
}
