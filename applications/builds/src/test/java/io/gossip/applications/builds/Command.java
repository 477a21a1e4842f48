package io.gossip.applications.builds;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A process, which logs into {@code target/logs}. */
final class Command implements AutoCloseable {

    private final Path log;
    private final Process process;

    Command(Path folder, List<String> words) throws IOException {
        log = Files.createTempFile(Files.createDirectories(Path.of("target", "logs")), "command", ".log");
        process = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Returns the output of a command that must succeed. */
    static String run(Path folder, String... words) throws IOException, InterruptedException {
        try (Command command = new Command(folder, List.of(words))) {
            if (!command.succeeds()) {
                throw new AssertionError(String.join(" ", words) + " has failed:\n" + command.output());
            }
            return command.output();
        }
    }

    static boolean exists(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(folder -> new File(folder, program).canExecute());
    }

    /** Waits for the end. */
    boolean succeeds() throws InterruptedException {
        return process.waitFor(15, TimeUnit.MINUTES) && process.exitValue() == 0;
    }

    String output() throws IOException {
        return Files.readString(log);
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
