package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client of one web server.
 *
 * @param name of the server, for messages
 * @param url what precedes each path
 * @param headers names and values, in turns
 */
record Http(String name, String url, List<String> headers) {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    Http(String name, String url, String... headers) {
        this(name, url, List.of(headers));
    }

    String get(String path) throws Exception {
        return successful(send("GET", path, ""));
    }

    String post(String path, String json) throws Exception {
        return successful(send("POST", path, json));
    }

    JsonNode json(String path) throws Exception {
        return JsonMapper.shared().readTree(get(path));
    }

    void assertStatus(int status, String method, String path, String json) throws Exception {
        HttpResponse<String> response = send(method, path, json);
        assertThat(response.statusCode()).as(describe(response)).isEqualTo(status);
    }

    HttpResponse<String> send(String method, String path, String json) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(Duration.ofMinutes(1))
                .method(method, HttpRequest.BodyPublishers.ofString(json));
        if (method.equals("POST")) {
            request.header("Content-Type", "application/json");
        }
        for (int i = 0; i < headers.size(); i += 2) {
            request.setHeader(headers.get(i), headers.get(i + 1));
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private String successful(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(describe(response)).isBetween(200, 299);
        return response.body();
    }

    private String describe(HttpResponse<String> response) {
        return response.request() + " at " + name + ": " + response.body();
    }
}
