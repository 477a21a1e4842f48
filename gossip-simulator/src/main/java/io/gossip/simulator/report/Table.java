package io.gossip.simulator.report;

import io.gossip.internal.Internal;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table for a terminal or a document.
 *
 * @param head the names of the columns
 * @param rows rows with a cell for each column
 * @param words the number of columns that contain words, from the left; the others contain numbers
 */
@Internal
public record Table(List<String> head, List<List<String>> rows, int words) {

    /** {@return the lines of the table for a terminal, with words aligned to the left and numbers to the right} */
    public String toText() {
        List<List<String>> all = Stream.concat(Stream.of(head), rows.stream()).toList();
        String format = IntStream.range(0, head.size())
                .mapToObj(column -> {
                    int width = all.stream()
                            .mapToInt(row -> row.get(column).length())
                            .max()
                            .orElseThrow();
                    return (column < words ? "%-" : "%") + Math.max(1, width) + "s";
                })
                .collect(Collectors.joining("  "));
        return all.stream()
                .map(row -> String.format(Locale.ROOT, format, row.toArray()).stripTrailing())
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** {@return the lines of the table in Markdown} */
    public String toMarkdown() {
        String rule = IntStream.range(0, head.size())
                .mapToObj(column -> column < words ? "---" : "---:")
                .collect(Collectors.joining(" | "));
        return Stream.concat(
                        Stream.of(line(head), "| " + rule + " |"), rows.stream().map(Table::line))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }
}
