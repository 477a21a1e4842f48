package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.discovery.ServiceCatalog;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.RestClient;

/** The write operations of the endpoint {@code gossip} over HTTP. That they are off by default is tested in {@link ActuatorIT}. */
@ExtendWith(OutputCaptureExtension.class)
class GossipOperationsIT {

    private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";
    private static final String NEW_KEY = "YWFhYWFhYWFhYWFhYWFhYQ==";

    @Test
    void operatorsPostJson(CapturedOutput output) {
        try (ConfigurableApplicationContext application = TestApplication.start(
                "inventory",
                0,
                "--gossip.seeds=",
                "--gossip.node-name=a",
                "--gossip.encryption.key=" + KEY,
                "--logging.config=classpath:logback-gossip.xml",
                "--logging.level.io.gossip=debug",
                "--management.endpoint.gossip.access=unrestricted",
                "--management.endpoints.web.exposure.include=gossip")) {
            ServiceCatalog catalog = application.getBean(ServiceCatalog.class);
            await().until(() -> catalog.instances("inventory").size() == 1);
            RestClient endpoint = client(application, "/gossip");

            ResponseEntity<String> rotated = post(
                    endpoint,
                    MediaType.APPLICATION_JSON,
                    "{\"operation\":\"rotate-keys\",\"key\":\"" + NEW_KEY + "\"}");
            assertThat(rotated.getStatusCode()).isEqualTo(HttpStatus.OK);
            assertThat(rotated.getBody()).contains("\"succeeded\":true").doesNotContain(KEY, NEW_KEY);
            assertThat(output).contains("asked this node to install-key").doesNotContain(KEY, NEW_KEY);

            String leave = "{\"operation\":\"leave\"}";
            for (MediaType simple : List.of(
                    MediaType.TEXT_PLAIN,
                    MediaType.APPLICATION_FORM_URLENCODED,
                    MediaType.parseMediaType("multipart/form-data;boundary=x"))) {
                assertThat(post(endpoint, simple, leave).getStatusCode())
                        .as("websites can make a browser send %s", simple)
                        .isEqualTo(HttpStatus.UNSUPPORTED_MEDIA_TYPE);
            }
            assertThat(endpoint.post()
                            .uri("?operation=leave")
                            .retrieve()
                            .toBodilessEntity()
                            .getStatusCode())
                    .isEqualTo(HttpStatus.UNSUPPORTED_MEDIA_TYPE);
            Map.of(
                            "{\"operation\":\"" + NEW_KEY + "\"}",
                            "'operation' must be one of leave, force-leave, join, reachability, status, weight, rotate-keys",
                            "{}",
                            "'operation' must be one of leave, ",
                            "{\"operation\":\"weight\",\"weight\":\"heavy\"}",
                            "'weight' must be a whole number",
                            "{\"operation\":\"FORCE_LEAVE\",\"node\":\"b\",\"prune\":\"maybe\"}",
                            "'prune' must be true or false",
                            "{\"operation\":\"forceLeave\",\"node\":\"b\",\"prune\":true}",
                            "no member is named 'b'",
                            "{\"operation\":\"weight\",\"weight\":-1}",
                            "weight is -1")
                    .forEach((body, error) -> {
                        ResponseEntity<String> refused = post(endpoint, MediaType.APPLICATION_JSON, body);
                        assertThat(refused.getStatusCode()).isEqualTo(HttpStatus.BAD_REQUEST);
                        assertThat(refused.getBody()).contains(error).doesNotContain(NEW_KEY);
                    });

            refusesWhatItWouldIgnore(endpoint);
            assertThat(catalog.instances("inventory")).hasSize(1);

            post(client(application, "/gossip?_csrf=token"), MediaType.APPLICATION_JSON, """
                    {"operation":"status","status":"out-of-service","node":"a","weight":null}""");
            await().until(() -> catalog.instances("inventory").isEmpty());
            assertThat(endpoint.get().retrieve().body(String.class)).contains("\"state\":\"alive\"");
        }
    }

    private static void refusesWhatItWouldIgnore(RestClient endpoint) {
        """
        "leave","node":"b"                   | 'leave' changes the instance that is called, which is 'a'
        "leave","node":""                    | 'node' has another name
        "status","status":"DOWN","node":"b"  | 'node' has another name
        "weight","weight":0,"node":"KEY"     | 'node' has another name
        "leave","member":"b"                 | 'leave' would ignore 'member'; it takes node
        "leave","Node":"b"                   | would ignore 'Node'
        "leave","prune":true                 | would ignore 'prune'
        "leave","KEY":"b"                    | would ignore a field
        "status","status":"DOWN","weight":1  | would ignore 'weight'; it takes status and node
        "weight","weight":0,"status":"UP"    | would ignore 'status'
        "join","node":"a","prune":true       | would ignore 'prune'
        "force-leave","node":"b","key":"KEY" | would ignore 'key'
        "reachability","node":"b"            | would ignore 'node'; it takes no other field
        "rotate-keys","key":"KEY","node":"a" | would ignore 'node'
        "set","node":"a","status":"DOWN"     | would ignore 'node'; it takes nodes, status, weight and force
        "set","status":"DOWN"                | 'nodes' is missing
        "set","nodes":" , ","status":"DOWN"  | 'nodes' has 0 names
        "set","nodes":"a"                    | either 'status' or 'weight'
        "set","nodes":"a","status":"KEY"     | 'status' must be UP, OUT_OF_SERVICE or DOWN
        "set","nodes":"a","weight":-1        | weight is -1
        "set","nodes":"a,b","status":"down"  | "b":{"result":"unknown"
        "set","nodes":"a","status":"down"    | would leave 'inventory' without an instance
        "set","nodes":"a","status":"UP","weight":1 | either 'status' or 'weight'
        """.replace("KEY", KEY).lines().map(line -> line.split(" +\\| ", 2)).forEach(row -> {
            ResponseEntity<String> refused =
                    post(endpoint, MediaType.APPLICATION_JSON, "{\"operation\":" + row[0] + "}");
            assertThat(refused.getStatusCode()).as(row[0]).isEqualTo(HttpStatus.BAD_REQUEST);
            assertThat(refused.getBody()).contains(row[1]).doesNotContain(KEY);
        });
    }

    @Test
    void thePageAcceptsNoOperation() {
        try (ConfigurableApplicationContext application = TestApplication.start(
                "inventory",
                0,
                "--gossip.seeds=",
                "--management.endpoint.gossip.access=unrestricted",
                "--management.endpoint.gossippage.access=unrestricted",
                "--management.endpoints.web.exposure.include=gossip,gossippage")) {
            for (String path : List.of("/gossippage", "/gossippage/state")) {
                assertThat(post(client(application, path), MediaType.APPLICATION_JSON, "{\"operation\":\"leave\"}")
                                .getStatusCode())
                        .as(path)
                        .isEqualTo(HttpStatus.METHOD_NOT_ALLOWED);
            }
        }
    }

    private static RestClient client(ConfigurableApplicationContext application, String path) {
        return RestClient.builder()
                .baseUrl("http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port")
                        + "/actuator" + path)
                .defaultStatusHandler(status -> true, (request, response) -> {})
                .build();
    }

    private static ResponseEntity<String> post(RestClient endpoint, MediaType type, String body) {
        return endpoint.post()
                .contentType(type)
                .body(body.getBytes(StandardCharsets.UTF_8))
                .retrieve()
                .toEntity(String.class);
    }
}
