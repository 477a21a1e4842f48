package io.gossip.benchmarks.longrun;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Files of results, with tabs between the fields. Several processes may append to one. */
final class Rows {

    private Rows() {}

    static void append(String file, Object... fields) {
        String row = Stream.of(fields)
                .map(field -> field.toString().replaceAll("\\s", " "))
                .collect(Collectors.joining("\t", "", "\n"));
        try {
            Files.writeString(Path.of(file), row, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static <T> List<T> read(String file, Function<String[], T> parser) throws IOException {
        try (Stream<String> rows = Files.lines(Path.of(file))) {
            return rows.map(row -> parser.apply(row.split("\t", -1))).toList();
        }
    }
}
