package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.interop.Loopback;
import io.gossip.runtime.ConfigurationException;
import io.gossip.serf.MemberStatus;
import io.gossip.wire.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that remember their cluster in a file, in processes that are killed. */
@Tag("slow")
class SnapshotIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<Process> processes = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void killAll() throws Exception {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void aKilledProcessFindsItsClusterWithoutSeedsAndGetsNoEventTwice() throws Exception {
        try (GossipNode one = Gossip.builder().name("one").bind("127.0.0.1", 0).start();
                GossipNode two = Gossip.builder()
                        .name("two")
                        .bind("127.0.0.1", 0)
                        .seeds(one.advertisedAddress().toString())
                        .start()) {
            String port = String.valueOf(Loopback.freePort());
            Path first = run(port, two.advertisedAddress().toString());
            await().atMost(TIMEOUT).until(() -> isAlive(one) && isAlive(two));
            for (int i = 1; i <= 20; i++) {
                send(one, "old " + i);
            }
            await().atMost(TIMEOUT).until(() -> !events(first).isEmpty());
            processes.get(0).destroyForcibly().waitFor(); // possibly in the middle of the events
            send(two, "missed");

            Path second = run(port);
            await().atMost(TIMEOUT).until(() -> events(second).contains("missed"));
            await().atMost(TIMEOUT).until(() -> isAlive(one) && isAlive(two));
            send(one, "new");
            await().atMost(TIMEOUT).until(() -> events(second).contains("new"));
            assertThat(events(second)).doesNotHaveDuplicates().doesNotContainAnyElementsOf(events(first));
        }
    }

    @Test
    void oneFileServesOnlyOneNode() throws Exception {
        Path file = folder.resolve("program");
        GossipBuilder builder = Gossip.builder().bind("127.0.0.1", 0).snapshotFile(file);
        try (GossipNode node = builder.start()) {
            assertThatThrownBy(builder::start)
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessage(
                            "snapshotFile is '" + file + "', which another node uses, but must be different for each"
                                    + " instance: put its name or port into the path, in Spring Boot for example"
                                    + " ${server.port:8080}");
            assertThat(node.isConnected()).isTrue();
            Path log = run("0");
            assertThat(processes.get(0).waitFor()).isNotZero();
            assertThat(log).content().contains("which another node uses");

            node.disconnect();
            builder.start().shutdown();
            node.connect();
        }
        builder.start().shutdown();
    }

    @Test
    void nodeThatConnectsLaterUsesItsFile() {
        Path file = folder.resolve("late");
        try (GossipNode seed =
                        Gossip.builder().name("seed").bind("127.0.0.1", 0).start();
                GossipNode late = Gossip.builder()
                        .bind("127.0.0.1", 0)
                        .seeds(seed.advertisedAddress().toString())
                        .snapshotFile(file)
                        .connected(false)
                        .start()) {
            late.connect();
            await().untilAsserted(() -> assertThat(file).content().contains("alive: seed "));
        }
    }

    private static boolean isAlive(GossipNode node) {
        return node.serf().member("program").stream().anyMatch(member -> member.status() == MemberStatus.ALIVE);
    }

    private static void send(GossipNode node, String text) {
        node.serf()
                .sendEvent("event", Bytes.of(text.getBytes(StandardCharsets.UTF_8)))
                .join();
    }

    private static List<String> events(Path log) throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.startsWith(Program.EVENT))
                .map(line -> line.substring(Program.EVENT.length()))
                .toList();
    }

    /** Starts a process and returns its log. */
    private Path run(String port, String... seeds) throws IOException {
        Path log = folder.resolve("log-" + processes.size());
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                Program.class.getName(),
                folder.resolve("program").toString(),
                port));
        command.addAll(List.of(seeds));
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start());
        return log;
    }

    /** Prints the events it receives until it is killed or its parent process ends. */
    static final class Program {

        static final String EVENT = "user event: ";

        public static void main(String[] args) throws IOException {
            try (GossipNode node = Gossip.builder()
                    .name("program")
                    .bind("127.0.0.1", Integer.parseInt(args[1]))
                    .snapshotFile(Path.of(args[0]))
                    .seeds(List.of(args).subList(2, args.length))
                    .start()) {
                node.serf().onEvent(event -> System.out.println(EVENT + event.text()));
                while (System.in.read() >= 0) {
                    node.serf().state();
                }
            }
        }
    }
}
