package io.gossip.benchmarks.failover;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** What has been measured so far: files in {@code target/results}, with fields that tabs separate. */
final class Results {

    private Results() {}

    static void write(String name, List<String> lines) {
        try {
            Files.createDirectories(file(name).getParent());
            Files.write(file(name), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns no lines if there is no such result. */
    static List<String> read(String name) {
        try {
            return Files.exists(file(name)) ? Files.readAllLines(file(name)) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** How a constant is written on the command line and in the names of files. */
    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static Path file(String name) {
        return Path.of("target", "results", name + ".tsv");
    }
}
