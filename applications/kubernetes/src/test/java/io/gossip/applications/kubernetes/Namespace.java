package io.gossip.applications.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import org.awaitility.core.ConditionFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** A namespace of the cluster that {@code with-kubernetes} has started. */
record Namespace(String name) implements AutoCloseable {

    static final Path MANIFESTS = Path.of("../../deploy/kubernetes");

    /** For one request or command. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final RestClient http = httpClient();

    /** A pod that has an address and is not being deleted. */
    record Pod(Namespace namespace, String name, String ip) {

        String get(int port, String path) {
            return http.get()
                    .uri("http://" + ip + ":" + port + path)
                    .retrieve()
                    .toEntity(String.class)
                    .getBody();
        }

        void post(String path) {
            http.post().uri("http://" + ip + ":8080" + path).retrieve().toBodilessEntity();
        }

        String log() {
            return namespace.kubectl("logs " + name);
        }

        /** The JVM, as the node sees it. */
        long pid() {
            String id =
                    namespace.kubectl("get pod " + name + " -o jsonpath={.status.containerStatuses[0].containerID}");
            return Long.parseLong(
                    shell("cat /run/containerd/*task/k8s.io/" + id.replace("containerd://", "") + "/init.pid"));
        }

        /** The node's end of the pod's link. */
        String link() {
            String index = shell("cat /proc/" + pid() + "/root/sys/class/net/eth0/iflink");
            return shell("ip -o link | sed -n 's/^" + index + ": \\([^@]*\\).*/\\1/p'");
        }
    }

    /** Creates a namespace that admits only pods of Kubernetes' strictest standard, with the secret and the headless service. */
    static Namespace create(String name) {
        Namespace namespace = new Namespace(name);
        shell("kubectl create namespace " + name);
        shell("kubectl label namespace " + name + " pod-security.kubernetes.io/enforce=restricted");
        // All have the same key, so that the label alone keeps them apart.
        namespace.kubectl("create secret generic gossip --from-literal=key="
                + Base64.getEncoder().encodeToString(new byte[32]));
        namespace.kubectl("apply -f " + MANIFESTS.resolve("gossip.yaml"));
        return namespace;
    }

    /** Runs {@link WorkApplication} with the manifest of the sample's inventory, as users copy it. */
    void deploy(String app, String service, int replicas, UnaryOperator<String> change) {
        try {
            String manifest = Files.readString(MANIFESTS.resolve("inventory.yaml"))
                    .replace("[inventory]", "[" + service + "]")
                    .replace("inventory", app)
                    .replace("gossip-sample:", "work:")
                    .replace("replicas: 2", "replicas: " + replicas);
            Path file = Files.writeString(Path.of("target", name + "-" + app + ".yaml"), change.apply(manifest));
            kubectl("apply -f " + file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until all pods of an application are the newest ones and ready, and no others are left. */
    List<Pod> awaitReady(String app, int count) {
        patiently().untilAsserted(() -> {
            assertReady(app, count); // first as well, since each command takes processor time from the pods
            assertThat(kubectl(
                                    "get deployment,statefulset -o jsonpath='{range .items[*]}{.metadata.name} {.metadata.generation}"
                                            + " {.status.observedGeneration} {.status.updatedReplicas}{\"\\n\"}{end}'")
                            .lines()
                            .map(String::strip))
                    .anyMatch(line -> line.matches(app + " (\\d+) \\1" + (count == 0 ? "" : " " + count)));
            assertReady(app, count);
        });
        return pods(app);
    }

    private void assertReady(String app, int count) {
        assertThat(kubectl("get pods --no-headers -l app=" + app).lines().filter(line -> line.startsWith(app)))
                .hasSize(count)
                .allMatch(line -> line.matches("\\S+ +1/1 +Running +0 .*"));
    }

    List<Pod> pods(String app) {
        return kubectl("get pods -l app=" + app
                        + " -o jsonpath='{range .items[*]}{.metadata.name} {.status.podIP}{\"\\n\"}{end}'")
                .lines()
                .map(line -> line.split(" "))
                .map(fields -> new Pod(this, fields[0], fields[1]))
                .toList();
    }

    String kubectl(String arguments) {
        return shell("kubectl --namespace " + name + " " + arguments);
    }

    @Override
    public void close() {
        kubectl("delete deployment,statefulset --all --wait=false");
    }

    static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(3)).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }

    private static RestClient httpClient() {
        var requests = new JdkClientHttpRequestFactory();
        requests.setReadTimeout(TIMEOUT);
        return RestClient.builder().requestFactory(requests).build();
    }

    /** The command has a timeout of its own, because that of JUnit cannot interrupt a thread that reads from a process. */
    static String shell(String command) {
        try {
            Process process = new ProcessBuilder("timeout", "--verbose", TIMEOUT.toSeconds() + "s", "sh", "-c", command)
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            assertThat(process.waitFor()).as("%s%n%s", command, output).isZero();
            return output;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(command, e);
        }
    }
}
