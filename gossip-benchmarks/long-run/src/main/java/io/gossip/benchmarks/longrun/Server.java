package io.gossip.benchmarks.longrun;

import io.gossip.benchmarks.common.Processes;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A JVM of the experiment, with an address of its own and a web server. */
record Server(String name, String address, Process process) {

    static final int PORT = 8080;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Returns when its web server answers a request for the path. */
    static Server start(String name, String address, String readyPath, List<String> arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Processes.jdkTool("java"), "-Xmx256m", "-Xms256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(arguments);
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(new File("logs", name + ".log"))
                .start();
        Server server = new Server(name, address, process);
        server.awaitReadiness(readyPath);
        return server;
    }

    private void awaitReadiness(String path) throws InterruptedException, IOException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                get(PORT, path);
                return;
            } catch (IOException e) {
                if (process.waitFor(200, TimeUnit.MILLISECONDS) || System.nanoTime() - end > 0) {
                    throw new IOException(name + " has not become ready; see its log", e);
                }
            }
        }
    }

    /** Begins an orderly shutdown. */
    Server stop() {
        process.destroy();
        return this;
    }

    void awaitEnd() throws IOException, InterruptedException {
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IOException(name + " does not end; see its log");
        }
    }

    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    void freeze(int seconds) throws IOException, InterruptedException {
        Processes.signal("STOP", List.of(process));
        TimeUnit.SECONDS.sleep(seconds);
        Processes.signal("CONT", List.of(process));
    }

    String get(int port, String path) throws IOException, InterruptedException {
        return send(request(port, path));
    }

    String post(String path, String json) throws IOException, InterruptedException {
        return send(request(PORT, path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + address + ":" + port + path))
                .timeout(TIMEOUT);
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(name + " answers " + response + ": " + response.body());
        }
        return response.body();
    }
}
