package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.spring.boot.internal.SelfReport;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.DeferredResult;

/** Which answers of a real servlet application make it report that it is failing. */
@Tag("slow")
class ServerErrorsIT {

    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void onlyItsOwnServerErrorsCount() throws Exception {
        try (ConfigurableApplicationContext application =
                TestApplication.start(Inventory.class, TestApplication.arguments("inventory", 0, "--gossip.seeds="))) {
            GossipNode node = application.getBean(GossipNode.class);
            Callable<Boolean> failing =
                    () -> SelfReport.of(node.serf().self().tags()).failing();
            String url = "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port");

            assertThat(get(url + "/status/500")).isEqualTo(500);
            assertThat(get(url + "/status/503")).isEqualTo(503);
            assertThat(get(url + "/throws")).isEqualTo(500);
            assertThat(get(url + "/throws-later")).isEqualTo(500);
            // None of these continues or ends the series.
            assertThat(get(url + "/status/404")).isEqualTo(404);
            assertThat(get(url + "/status/501")).isEqualTo(501);
            assertThat(get(url + "/long-poll")).isEqualTo(503);
            assertThat(get(url + "/actuator/health/liveness")).isEqualTo(200);
            await().during(Duration.ofMillis(300)).until(() -> !failing.call());

            assertThat(get(url + "/status/500")).isEqualTo(500);
            await().until(failing);

            assertThat(get(url + "/status/200")).isEqualTo(200);
            await().until(() -> !failing.call());
        }
    }

    private int get(String url) throws Exception {
        return client.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    @EnableAutoConfiguration
    @RestController
    static class Inventory {

        @GetMapping("/status/{status}")
        ResponseEntity<String> status(@PathVariable int status) {
            return ResponseEntity.status(status).body("");
        }

        @GetMapping("/throws")
        String fail() {
            throw new IllegalStateException("on purpose");
        }

        @GetMapping("/throws-later")
        Callable<String> failLater() {
            return this::fail;
        }

        @GetMapping("/long-poll")
        DeferredResult<String> longPoll() {
            return new DeferredResult<>(1L);
        }
    }
}
