package io.gossip.applications.web;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.boot.internal.AvoidedInstances;
import io.gossip.spring.boot.internal.AvoidedInstances.Avoided;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;

/** The WebFlux gateway tells an instance that breaks off an answer from a client that goes away. */
class BrokenAnswersIT {

    private static final byte[] BEGINNING =
            "HTTP/1.1 200 OK\r\nContent-Length: 100000000\r\n\r\nbegun\n".getBytes(US_ASCII);

    private static Cluster cluster;
    private static ServerSocket instance;

    /** They stay open, because after a reset Spring does not tell the client that the answer has ended. */
    private final List<Socket> clients = new ArrayList<>();

    private ConfigurableApplicationContext gateway;

    private interface Conversation {
        void hold(Socket client, Socket atInstance) throws IOException;
    }

    /** One instance is an application, and the test plays the other. */
    @BeforeAll
    static void start() throws IOException {
        cluster = new Cluster();
        instance = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        instance.setSoTimeout(10);
        cluster.startInventory();
        cluster.start(
                Cluster.Inventory.class,
                WebApplicationType.NONE,
                "spring.application.name=inventory",
                "gossip.registration.port=" + instance.getLocalPort());
    }

    @BeforeEach
    void startGateway() {
        gateway = cluster.start(
                RefusedCallsIT.Gateway.class,
                WebApplicationType.REACTIVE,
                "gossip.loadbalancer.learn-from-calls=true",
                "spring.cloud.gateway.server.webflux.routes[0].id=inventory",
                "spring.cloud.gateway.server.webflux.routes[0].uri=lb://inventory",
                "spring.cloud.gateway.server.webflux.routes[0].predicates[0]=Path=/stock/**");
        Cluster.awaitInventories(gateway, 2);
    }

    @AfterEach
    void closeClients() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
        instance.close();
    }

    @ParameterizedTest(name = "with a reset: {0}")
    @ValueSource(booleans = {true, false})
    void avoidsAnInstanceThatBreaksOffItsAnswers(boolean reset) throws IOException {
        for (int call = 0; call < 30 && avoided().stream().noneMatch("failing"::equals); call++) {
            call((client, atInstance) -> {
                atInstance.setSoLinger(reset, 0);
                atInstance.close();
            });
        }

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(avoided()).containsExactly("failing"));
    }

    @Test
    void keepsAnInstanceWhoseClientsResetTheirConnections() throws IOException {
        for (int call = 0; call < 30; call++) {
            call((client, atInstance) -> {
                atInstance.getOutputStream().write(new byte[50_000]);
                client.setSoLinger(true, 0);
                client.close();
                try {
                    while (true) {
                        atInstance.getOutputStream().write(new byte[50_000]);
                    }
                } catch (IOException closedByTheGateway) {
                    // The gateway has noticed that its client is gone.
                }
            });
        }

        assertThat(avoided()).doesNotContain("failing");
    }

    /** Makes a call. If it reaches the test's instance, the conversation goes on once the client has the first line. */
    private void call(Conversation conversation) throws IOException {
        int port = gateway.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
        Socket client = new Socket(InetAddress.getLoopbackAddress(), port);
        clients.add(client);
        client.setSoTimeout(30_000);
        client.getOutputStream().write("GET /stock/cups HTTP/1.1\r\nHost: gateway\r\n\r\n".getBytes(US_ASCII));
        Socket[] accepted = {null};
        await().atMost(Duration.ofSeconds(30))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .ignoreExceptions()
                .until(() -> client.getInputStream().available() > 0 || (accepted[0] = instance.accept()) != null);
        if (accepted[0] != null) {
            try (Socket atInstance = accepted[0]) {
                readUntil("", atInstance);
                atInstance.getOutputStream().write(BEGINNING);
                readUntil("begun", client);
                conversation.hold(client, atInstance);
            }
        }
    }

    private static void readUntil(String line, Socket socket) throws IOException {
        BufferedReader reader = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        assertThat(reader.lines().anyMatch(line::equals)).isTrue();
    }

    private List<String> avoided() {
        return gateway.getBean(AvoidedInstances.class).all().stream()
                .map(Avoided::reason)
                .toList();
    }
}
