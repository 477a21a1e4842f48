package io.gossip.agent.eureka;

import static io.gossip.agent.eureka.Registrations.instance;
import static io.gossip.agent.eureka.TestAgent.node;
import static io.gossip.agent.eureka.TestAgent.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gossip.agent.eureka.Instance.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Overrides of an instance that has moved. An agent plays the old server, behind a proxy that can keep its list old, as Eureka does. */
class LegacyEurekaServersIT {

    private static final Key KEY = new Key("billing", "one");
    private static final String STATUS = "apps/billing/one/status";
    private static final Instance TAKEN_OUT = instance("one").overriddenWith(Status.OUT_OF_SERVICE, 0);

    @AutoClose
    private final TestAgent server = TestAgent.started(node("server"));

    private final List<Status> takenOver = new CopyOnWriteArrayList<>();
    private HttpServer proxy;
    private LegacyEurekaServers servers;
    private int markers;
    private volatile @Nullable String oldList;
    private volatile boolean losesChanges;
    private final AtomicReference<Runnable> atNextLookAtTheInstance = new AtomicReference<>(() -> {});

    @BeforeEach
    void start() throws Exception {
        proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", this::pass);
        proxy.start();
        servers = new LegacyEurekaServers(
                List.of("http://127.0.0.1:" + proxy.getAddress().getPort()));
        servers.start(copy -> takenOver.add(copy.override()));
        patiently().until(servers::haveAnswered);
        servers.register(instance("one"));
        settle();
    }

    @AfterEach
    void stop() {
        servers.close();
        proxy.stop(0);
    }

    private void pass(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().toString().substring(1);
        try (exchange) {
            if (exchange.getRequestMethod().equals("GET") && path.endsWith("/one")) {
                atNextLookAtTheInstance.getAndSet(() -> {}).run();
            }
            if (losesChanges && path.contains("/status")) {
                exchange.sendResponseHeaders(500, -1);
                return;
            }
            HttpResponse<String> answer = TestAgent.send(server.request(path)
                    .headers("Accept", "application/json", "Content-Type", "application/json")
                    .method(
                            exchange.getRequestMethod(),
                            BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes())));
            byte[] body = (path.equals("apps/") && oldList != null ? oldList : answer.body()).getBytes(UTF_8);
            exchange.sendResponseHeaders(answer.statusCode(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    /** Fetches, and waits for all that is queued. */
    private void settle() {
        servers.fetch();
        String marker = "marker-" + ++markers;
        servers.register(instance(marker));
        patiently().until(() -> server.ids().contains(marker));
    }

    private void repeat(String method, String value) {
        servers.repeat(method, KEY, "/status?value=" + value);
        settle();
    }

    @Test
    void takesOverAnOverrideAndItsEnd() throws Exception {
        server.send("PUT", STATUS + "?value=OUT_OF_SERVICE");
        settle();
        server.send("DELETE", STATUS + "?value=UP");
        settle();
        assertThat(takenOver).containsExactly(Status.OUT_OF_SERVICE, Status.UNKNOWN);
    }

    @Test
    void aNewLeaseGetsTheOverrideThatTheServersStillHave() throws Exception {
        server.send("PUT", STATUS + "?value=OUT_OF_SERVICE");
        settle();
        takenOver.clear();

        servers.register(instance("one"));
        settle();

        assertThat(takenOver).containsExactly(Status.OUT_OF_SERVICE);
    }

    @Test
    void anOldListNeverUndoesAChangeAtTheAgent() throws Exception {
        String before = server.send("GET", "apps").body();
        oldList = before;
        repeat("PUT", "OUT_OF_SERVICE");
        oldList = server.send("GET", "apps").body();
        repeat("DELETE", "UP");
        oldList = before;
        repeat("PUT", "OUT_OF_SERVICE");
        assertThat(takenOver).isEmpty();
    }

    @Test
    void anOverrideThatIsEndedAtTheAgentWhileItLooksAtTheServersDoesNotComeBack() throws Exception {
        atNextLookAtTheInstance.set(() -> servers.repeat("DELETE", KEY, "/status?value=UP"));
        server.send("PUT", STATUS + "?value=OUT_OF_SERVICE");

        settle();
        settle();

        assertThat(takenOver).isEmpty();
        assertThat(server.get("apps/billing/one").findValuesAsString("status")).containsExactly("UP");
    }

    @Test
    void aChangeThatHasNotReachedTheServersIsNotUndoneButSentAgain() throws Exception {
        repeat("PUT", "OUT_OF_SERVICE");
        losesChanges = true;
        repeat("DELETE", "UP");
        settle();
        losesChanges = false;
        settle();
        assertThat(takenOver).isEmpty();
        assertThat(server.get("apps/billing/one").findValuesAsString("status")).containsExactly("UP");
    }

    @Test
    void aRenewalDoesNotBringBackAnOverrideThatWasJustEndedOnTheServers() throws Exception {
        repeat("PUT", "OUT_OF_SERVICE");
        oldList = server.send("GET", "apps").body();
        server.send("DELETE", STATUS);

        servers.renew(TAKEN_OUT);
        settle();

        assertThat(takenOver).containsExactly(Status.UNKNOWN);
        assertThat(server.get("apps/billing/one").findValuesAsString("overriddenStatus"))
                .containsExactly("UNKNOWN");
    }
}
