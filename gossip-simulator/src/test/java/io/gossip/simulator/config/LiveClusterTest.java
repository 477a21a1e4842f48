package io.gossip.simulator.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.sun.net.httpserver.HttpServer;
import io.gossip.simulator.cli.GossipSimulator;
import io.gossip.simulator.scenario.NetworkConditions;
import io.gossip.simulator.scenario.NodeSettings;
import io.gossip.testing.PrintedText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Answers of the actuator endpoint {@code gossip}, from a server on the loopback interface and from files. */
class LiveClusterTest {

    private static final String ANSWER = """
            {"self":{"name":"web1","state":"alive","encrypted":true,"healthScore":0,"label":"shop","probeFailureRate":0.19},
             "members":[{"name":"web1","state":"alive","tags":{"zone":"a \\"b\\""},"roundTripMillis":0.01},
              {"name":"web2","state":"alive","tags":{},"roundTripMillis":2.0E0},
              {"name":"web3","state":"alive","tags":{},"roundTripMillis":4},
              {"name":"web4","state":"alive","tags":{}},
              {"name":"web5","state":"failed","tags":{},"roundTripMillis":900.5}]}""";

    private static final String CREDENTIALS = "ops:s3:cr3t";

    @TempDir
    private Path folder;

    private HttpServer server;
    private String host;
    private int status = 200;
    private String body = ANSWER;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        host = server.getAddress().getAddress().getHostAddress() + ":"
                + server.getAddress().getPort();
        server.createContext("/open", exchange -> {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        server.createContext("/protected", exchange -> {
            String expected =
                    "Basic " + Base64.getEncoder().encodeToString(CREDENTIALS.getBytes(StandardCharsets.UTF_8));
            boolean allowed = expected.equals(exchange.getRequestHeaders().getFirst("Authorization"));
            byte[] bytes = ANSWER.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(allowed ? 200 : 401, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        server.createContext("/broken", exchange -> exchange.close());
        server.start();
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    private LiveCluster read() {
        return LiveCluster.read("http://" + host + "/open", null);
    }

    @Test
    void describesTheMembersThatAreAliveAndTheNetwork() {
        LiveCluster cluster = read();

        assertThat(cluster.nodes()).isEqualTo(4);
        assertThat(cluster.tags()).isEqualTo(Map.of("zone", "a \"b\""));
        assertThat(cluster.network().loss()).isCloseTo(0.1, within(1e-9));
        assertThat(cluster.network().latency()).isEqualTo(Duration.ofMillis(1));
        assertThat(cluster.network().jitter()).isEqualTo(Duration.ofMillis(1));
    }

    @Test
    void changesTheSettingsThatItKnows() {
        NodeSettings settings = read().apply(NodeSettings.WAN);

        assertThat(settings.description()).isEqualTo("profile wan, label 'shop', encrypted");
        assertThat(settings.meta().isEmpty()).isFalse();
        assertThat(settings.memberlist().apply("n1").build().framing().label()).isEqualTo("shop");
    }

    @Test
    void nodesThatTellLessAreAssumedToHaveAPerfectNetwork() {
        body = "{\"self\":{\"name\":\"a\"},\"members\":[{\"name\":\"a\",\"state\":\"alive\"}]}";

        assertThat(read()).isEqualTo(new LiveCluster(1, Map.of(), "", false, NetworkConditions.PERFECT));
        assertThat(read().apply(NodeSettings.LAN)).isEqualTo(NodeSettings.LAN);
    }

    @Test
    void aSavedAnswerIsTheSame() throws IOException {
        Path file = Files.writeString(folder.resolve("gossip.json"), ANSWER);

        assertThat(LiveCluster.read(file.toString(), null)).isEqualTo(read());
    }

    @Test
    void credentialsAreInTheUrlOrSeparate() {
        assertThat(LiveCluster.read("http://" + host + "/protected", CREDENTIALS))
                .isEqualTo(read());
        assertThat(LiveCluster.read("http://ops:s3%3Acr3t@" + host + "/protected", null))
                .isEqualTo(read());
        assertThatThrownBy(() -> LiveCluster.read("http://ops:wrong@" + host + "/protected", null))
                .hasMessage("http://" + host + "/protected answers with status 401 instead of 200; does it need other"
                        + " credentials (--user name:password)?");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "<html><body>Log in: please</body></html>        | it has no 'self' and 'members'",
                "{\"status\":                                    | it is not JSON",
                "{\"status\":\"UP\"}                             | it has no 'self' and 'members'",
                "{\"self\":{\"name\":\"a\"},\"members\":[]}       | it lists no member that is alive",
                "{\"self\":{\"name\":\"a\",\"probeFailureRate\":2},\"members\":[{\"name\":\"a\",\"state\":\"alive\"}]}"
                        + " | 'probeFailureRate' is 2, but must be from 0 to 1",
            })
    void otherAnswersAreRejected(String answer, String why) {
        body = answer;

        assertThatThrownBy(this::read)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("http://" + host + "/open is not an answer of the actuator endpoint 'gossip': " + why);
    }

    @Test
    void errorsNameTheSourceWithoutCredentials() {
        status = 404;

        assertThatThrownBy(() -> LiveCluster.read("http://ops:s3cr3t@" + host + "/open", null))
                .hasMessage("http://" + host + "/open answers with status 404 instead of 200");
        assertThatThrownBy(() -> LiveCluster.read("http://ops:s3cr3t@" + host + "/broken", null))
                .hasMessageStartingWith("cannot read http://" + host + "/broken: ");
        assertThatThrownBy(() -> LiveCluster.read("http://ops:s3 cr3t@" + host + "/open", null))
                .hasMessage("http://" + host + "/open is not a valid URL")
                .hasNoCause();
        assertThatThrownBy(() -> LiveCluster.read(folder.resolve("none.json").toString(), null))
                .hasMessageStartingWith("--like is neither an existing file nor a URL ");
        assertThatThrownBy(() -> LiveCluster.read("ops:s3cr3t@" + host + "/open", null))
                .hasMessageStartingWith("--like is neither an existing file nor a URL ")
                .hasNoCause();
    }

    @Test
    void aRunTakesTheValuesThatNoOtherOptionSetsAndPrintsNoPassword() {
        StringWriter out = new PrintedText();
        CommandLine line = GossipSimulator.commandLine();
        line.setOut(new PrintWriter(out, true));

        assertThat(line.execute(
                        "run",
                        "--like",
                        "http://ops:s3cr3t@" + host + "/protected",
                        "--user",
                        CREDENTIALS,
                        "--loss",
                        "1%",
                        "-d",
                        "1s",
                        "-s",
                        "1"))
                .isZero();
        assertThat(out.toString())
                .contains("run, 4 nodes, seed 1\n")
                .contains("settings        profile lan, label 'shop', encrypted\n")
                .contains("network         latency 1 ms to 2 ms, loss 1 %\n")
                .contains("run --like http://" + host + "/protected ")
                .doesNotContain("s3", "--user");
    }

    @Test
    void theReportContainsNoPassword() throws IOException {
        Path report = folder.resolve("report.html");
        CommandLine line = GossipSimulator.commandLine();
        line.setOut(new PrintWriter(new StringWriter()));
        String url = "http://ops:s3cr3t@" + host + "/protected";

        assertThat(line.execute("run", "--like", url, "--user", CREDENTIALS, "-d", "1s", "--report", report.toString()))
                .isZero();

        assertThat(Files.readString(report)).contains(host + "/protected").doesNotContain("s3cr3t", CREDENTIALS);
    }
}
