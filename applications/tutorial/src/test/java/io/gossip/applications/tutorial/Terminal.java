package io.gossip.applications.tutorial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A shell that keeps its variables, its folder and its jobs from one command to the next. */
final class Terminal implements AutoCloseable {

    private final Path output;
    private final Path status;
    private final Process shell;

    /** Starts in an empty folder, which it creates. The launcher is a command that ends with {@code bash}. */
    Terminal(Path folder, String... launcher) throws IOException {
        output = Path.of(folder + ".output");
        status = Path.of(folder + ".status");
        shell = new ProcessBuilder(launcher)
                .directory(Files.createDirectory(folder).toFile())
                .redirectErrorStream(true)
                .redirectOutput(Path.of(folder + ".log").toFile())
                .start();
    }

    /** Returns the standard output of the commands. Fails if one of them fails. */
    String run(String commands) throws IOException {
        Files.writeString(status, "");
        String script = """
                failed=0; trap 'failed=$?' ERR
                { %s
                } < /dev/null > '%s'
                echo $failed > '%s'
                """.formatted(commands, output, status);
        shell.getOutputStream().write(script.getBytes(UTF_8));
        shell.getOutputStream().flush();
        await(commands).atMost(Duration.ofMinutes(10)).until(() -> Files.size(status) > 0 || !shell.isAlive());
        String printed = Files.readString(output);
        assertThat(Files.readString(status).strip())
                .as("exit status of%n%s%n%s", commands, printed)
                .isEqualTo("0");
        return printed;
    }

    @Override
    public void close() {
        shell.destroyForcibly().onExit().join();
    }
}
