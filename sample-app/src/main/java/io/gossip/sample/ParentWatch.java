package io.gossip.sample;

import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Passes on the lines that the parent process sends, and shuts this process down gracefully when the parent closes the pipe or dies.
 *
 * <p>A pipe works on all platforms: the operating system closes it even after {@code kill -9}, and on Windows there is
 * no other way to request a graceful shutdown.
 */
final class ParentWatch {

    private ParentWatch() {}

    static void exitWhenParentIsGone(InputStream pipe, Consumer<String> lines) {
        Thread thread = new Thread(() -> waitFor(pipe, lines), "parent-watch");
        thread.setDaemon(true);
        thread.start();
    }

    private static void waitFor(InputStream pipe, Consumer<String> lines) {
        try {
            new BufferedReader(new InputStreamReader(pipe, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(lines);
        } catch (UncheckedIOException broken) {
            // A broken pipe means the same as a closed one.
        }
        System.exit(0);
    }
}
