package io.gossip.internal.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.internal.address.Addresses;
import io.gossip.internal.local.LocalNodes.Entry;
import io.gossip.interop.Loopback;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folder through which the nodes of a machine find each other. */
class LocalNodesIT {

    private static final Entry OPEN = entry("127.0.0.1", 7946, true, 0);
    private static final Entry CLOSED = entry("0.0.0.0", 65_535, false, "red".hashCode());
    private static final Entry IPV6 = entry("::1", 1, true, -1);

    private final List<Process> processes = new ArrayList<>();
    private final List<Runnable> removals = new ArrayList<>();

    @TempDir
    private Path parent;

    @AfterEach
    void killAll() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        removals.forEach(Runnable::run); // Windows deletes no folder with open files
    }

    @Test
    void showsTheNodesOfThisProcessUntilTheyAreRemoved() {
        LocalNodes nodes = new LocalNodes(parent);
        assertThat(nodes.all()).isEmpty();
        Runnable first = nodes.add(OPEN);
        Runnable again = nodes.add(OPEN);
        Runnable second = new LocalNodes(parent).add(CLOSED);
        removals.add(nodes.add(IPV6));
        assertThat(nodes.all()).containsExactlyInAnyOrder(OPEN, OPEN, CLOSED, IPV6);
        first.run();
        second.run();
        assertThat(nodes.all()).containsExactlyInAnyOrder(OPEN, IPV6);
        again.run();
        assertThat(nodes.all()).containsExactly(IPV6);
    }

    @Test
    void showsTheNodesOfAnotherProcessUntilItIsKilledAndCleansUpAfterIt() throws Exception {
        Process process = run(parent);
        LocalNodes nodes = new LocalNodes(parent);
        await().atMost(Duration.ofSeconds(30)).until(() -> nodes.all().equals(List.of(OPEN)));
        assertThat(nodes.all()).as("looking releases no lock").containsExactly(OPEN);
        process.destroyForcibly().waitFor();
        assertThat(nodes.all()).isEmpty();
        assertThat(files()).isEmpty();
    }

    @Test
    void ignoresUnrelatedFiles() throws Exception {
        LocalNodes nodes = new LocalNodes(parent);
        removals.add(nodes.add(OPEN));
        Path folder = files().get(0).getParent();
        for (String name : List.of(
                "127.0.0.1_7946_open.node",
                "127.0.0.1_0_open_0_.node",
                "127.0.0.1_99999999999_open_0_.node",
                "example.org_7946_open_0_.node",
                "_7946_open_0_.node",
                "127.0.0.1_7946_open_x_.node",
                ".node",
                "notes.txt")) {
            Files.createFile(folder.resolve(name));
        }
        Files.createDirectory(folder.resolve("127.0.0.1_80_open_0_.node"));
        assertThat(nodes.all()).containsExactly(OPEN);
    }

    @Test
    void doesWithoutTheFolderIfItCannotBeUsed() throws Exception {
        Path file = Files.createFile(parent.resolve("file"));
        LocalNodes nodes = new LocalNodes(file);
        nodes.add(OPEN).run();
        assertThat(nodes.all()).isEmpty();
    }

    private static Entry entry(String ip, int port, boolean open, int label) {
        return new Entry(new InetSocketAddress(Addresses.literal("ip", ip), port), open, label);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(parent)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private Process run(Path directory) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        Program.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        processes.add(process);
        return process;
    }

    /** Shows a node until it is killed, or the process that started it has ended. */
    static final class Program {

        public static void main(String[] args) throws IOException {
            new LocalNodes(Path.of(args[0])).add(OPEN);
            while (System.in.read() >= 0) {
                Loopback.freePort();
            }
        }
    }
}
