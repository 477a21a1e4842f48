package io.gossip.benchmarks.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.benchmarks.common.Median;
import io.gossip.benchmarks.common.Processes;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Starts an agent and a Eureka server in turns, fills both, and fetches from both. Each figure is a median. */
final class Comparison {

    private static final int INSTANCES = 1_000;
    private static final int FETCHES = 300;
    private static final int CHANGES = 30;

    /** What Spring's client sends. */
    private static final String REGISTRATION = """
            {"instance": {"instanceId": "HOST:service-APP:8080", "app": "SERVICE-APP", "hostName": "HOST", "ipAddr": "192.0.2.1",
             "status": "UP", "overriddenStatus": "UNKNOWN", "vipAddress": "service-APP", "secureVipAddress": "service-APP",
             "port": {"$": 8080, "@enabled": "true"}, "securePort": {"$": 443, "@enabled": "false"}, "countryId": 1,
             "dataCenterInfo": {"@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", "name": "MyOwn"},
             "leaseInfo": {"renewalIntervalInSecs": 30, "durationInSecs": 600},
             "homePageUrl": "http://HOST:8080/", "statusPageUrl": "http://HOST:8080/actuator/info",
             "healthCheckUrl": "http://HOST:8080/actuator/health", "isCoordinatingDiscoveryServer": "false",
             "metadata": {"management.port": "8080", "zone": "a"}, "lastDirtyTimestamp": "TIME"}}
            """;

    private final String name;
    private final int port;
    private final List<String> command;
    private final Map<String, List<Double>> figures = new LinkedHashMap<>();
    private Process process;

    private Comparison(String name, int port, String jar, String... properties) {
        this.name = name;
        this.port = port;
        this.command = new ArrayList<>(List.of(Processes.jdkTool("java"), "-Xmx256m", "-XX:+UseSerialGC", "-jar", jar));
        command.addAll(List.of(properties));
    }

    /** The arguments are the two jars and the number of starts. */
    public static void main(String[] arguments) throws Exception {
        List<Comparison> both = List.of(
                new Comparison(
                        "agent",
                        8761,
                        arguments[0],
                        "--gossip.agent.eureka.enabled=true",
                        "--gossip.agent.eureka.warm-up=0s"),
                new Comparison(
                        "Eureka",
                        8762,
                        arguments[1],
                        "--server.port=8762",
                        "--eureka.instance.hostname=localhost",
                        "--eureka.client.service-url.defaultZone=http://localhost:8762/eureka/",
                        "--eureka.client.register-with-eureka=false",
                        "--eureka.client.fetch-registry=false"));
        for (int left = Integer.parseInt(arguments[2]); left > 0; left--) {
            for (Comparison server : both) {
                server.start();
                if (left > 1) {
                    server.process.destroyForcibly().waitFor();
                }
            }
        }
        for (Comparison server : both) {
            server.fill();
        }
        for (String format : List.of("JSON", "XML")) {
            for (Comparison server : both) {
                server.awaitAllInstances(format);
            }
            for (int i = -FETCHES; i < FETCHES; i++) { // the first half warms up
                for (Comparison server : both) {
                    server.fetch(format, i < 0 ? null : "fetch of 1,000 instances in " + format + ", ms");
                }
            }
        }
        for (int i = 0; i < CHANGES; i++) {
            for (Comparison server : both) {
                server.register(i);
                Thread.sleep(300);
                server.fetch("JSON", "first fetch in JSON after a change, ms");
            }
        }
        for (Comparison server : both) {
            server.note("memory after these fetches, MB", server.megabytes());
            server.process.destroyForcibly().waitFor();
        }
        System.out.println("| | agent | Eureka server |\n| --- | --- | --- |");
        for (String row : both.get(0).figures.keySet()) {
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %.1f | %.1f |%n",
                    row,
                    both.get(0).median(row),
                    both.get(1).median(row));
        }
    }

    private void start() throws IOException, InterruptedException {
        long began = System.nanoTime();
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(new File("target/" + name + ".log"))
                .start();
        while (!answers()) {
            if (!process.isAlive()) {
                throw new IllegalStateException(name + " has ended; see its log");
            }
            Thread.sleep(20);
        }
        note("start until the first answer, s", (System.nanoTime() - began) / 1e9);
        note(
                "CPU until then, s",
                process.info().totalCpuDuration().orElseThrow().toMillis() / 1e3);
        note("memory then, MB", megabytes());
        Thread.sleep(2_000); // its compiler would slow down the other's start
    }

    private boolean answers() {
        try {
            return get("JSON").length > 0;
        } catch (IOException notYet) {
            return false;
        }
    }

    private void fill() throws IOException {
        for (int i = 0; i < INSTANCES; i++) {
            register(i);
        }
    }

    private void register(int number) throws IOException {
        String app = Integer.toString(number % 100);
        HttpURLConnection connection = open("apps/SERVICE-" + app);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        connection
                .getOutputStream()
                .write(REGISTRATION
                        .replace("HOST", "host-" + number + ".example")
                        .replace("APP", app)
                        .replace("TIME", Long.toString(System.currentTimeMillis()))
                        .getBytes(UTF_8));
        connection.getInputStream().close();
    }

    /** Eureka renews its cache every 30 s. */
    private void awaitAllInstances(String format) throws IOException, InterruptedException {
        while (new String(get(format), UTF_8).split(":service-", -1).length <= INSTANCES) {
            Thread.sleep(500);
        }
    }

    private void fetch(String format, String row) throws IOException {
        long began = System.nanoTime();
        get(format);
        if (row != null) {
            note(row, (System.nanoTime() - began) / 1e6);
        }
    }

    /** Compressed, as clients ask for it, and unpacked. */
    private byte[] get(String format) throws IOException {
        HttpURLConnection connection = open("apps/");
        connection.setRequestProperty("Accept", "application/" + format.toLowerCase(Locale.ROOT));
        connection.setRequestProperty("Accept-Encoding", "gzip");
        try (InputStream body = new GZIPInputStream(connection.getInputStream(), 8192)) {
            return body.readAllBytes();
        }
    }

    private HttpURLConnection open(String path) throws IOException {
        return (HttpURLConnection) URI.create("http://127.0.0.1:" + port + "/eureka/" + path)
                .toURL()
                .openConnection();
    }

    /** The resident size of the process. */
    private double megabytes() throws IOException {
        return Processes.memoryBytes(process.pid(), "VmRSS") / 1e6;
    }

    private void note(String row, double value) {
        figures.computeIfAbsent(row, unused -> new ArrayList<>()).add(value);
    }

    private double median(String row) {
        return Median.of(figures.get(row).stream().mapToDouble(Double::doubleValue));
    }
}
