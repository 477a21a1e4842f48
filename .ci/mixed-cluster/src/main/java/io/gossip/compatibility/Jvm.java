package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Java program in a process of its own, whose output goes to a file. */
final class Jvm {

    static {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
    }

    private final Path log;
    private final Process process;

    Jvm(ProcessBuilder builder, Path log) throws IOException {
        this.log = log;
        process = builder.redirectOutput(log.toFile()).start();
    }

    /** A command that also writes its standard error to the log. */
    static ProcessBuilder java(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC"));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    Process process() {
        return process;
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    /** Waits for a match in the log. */
    Matcher awaitLog(Pattern pattern) throws IOException {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> !process.isAlive() || pattern.matcher(log()).find());
        Matcher matcher = pattern.matcher(log());
        assertThat(matcher.find()).as("%s has '%s':%n%s", log, pattern, log()).isTrue();
        return matcher;
    }

    int awaitExitStatus() throws InterruptedException {
        boolean ended = process.waitFor(1, TimeUnit.MINUTES);
        process.destroyForcibly();
        assertThat(ended).as("the process that writes %s has ended", log).isTrue();
        return process.exitValue();
    }
}
