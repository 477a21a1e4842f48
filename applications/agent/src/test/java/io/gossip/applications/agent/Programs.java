package io.gossip.applications.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The processes of one test, all in one folder. */
final class Programs implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(90);

    record Program(Process process, Path outFile, Path errFile) {

        String out() throws IOException {
            return Files.readString(outFile);
        }

        String err() throws IOException {
            return Files.readString(errFile);
        }

        int status() throws InterruptedException {
            assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            return process.exitValue();
        }

        /** Waits for a text in the log, and returns its first group. */
        String logged(String regex) {
            return await().atMost(TIMEOUT)
                    .until(
                            () -> {
                                Matcher matcher = Pattern.compile(regex).matcher(out() + err());
                                assertThat(process.isAlive()).as(out() + err()).isTrue();
                                return matcher.find() ? matcher.group(1) : "";
                            },
                            found -> !found.isEmpty());
        }
    }

    private final Path folder;
    private final List<Process> started = new ArrayList<>();

    Programs(Path folder) {
        this.folder = folder;
    }

    static boolean isInstalled(String command) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(entry -> Files.isExecutable(Path.of(entry, command)));
    }

    Program agent(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                Path.of("target", "gossip-agent.jar").toAbsolutePath().toString()));
        command.addAll(List.of(arguments));
        return start(command.toArray(String[]::new));
    }

    /** Returns its URL when it is ready. */
    String prometheus(String configuration) throws IOException {
        Files.writeString(folder.resolve("prometheus.yml"), configuration);
        Program prometheus = start(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=127.0.0.1:0");
        prometheus.logged("(Server is ready)");
        return "http://" + prometheus.logged("msg=\"Listening on\" address=(\\S+)");
    }

    Program start(String... command) throws IOException {
        Path out = folder.resolve(started.size() + ".out");
        Path err = folder.resolve(started.size() + ".err");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        started.add(process);
        return new Program(process, out, err);
    }

    @Override
    public void close() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
