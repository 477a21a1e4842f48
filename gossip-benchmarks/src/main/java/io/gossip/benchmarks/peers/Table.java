package io.gossip.benchmarks.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Function;

/** Prints a file of {@link Records} as Markdown, with a column for each peer and its ratio to the first one. */
public final class Table {

    private Table() {}

    /**
     * Prints the table.
     *
     * @param args the file
     * @throws IOException if it cannot be read
     */
    public static void main(String[] args) throws IOException {
        List<Measurement> all = Files.readAllLines(Path.of(args[0])).stream()
                .map(Measurement::of)
                .toList();
        List<String> peers = distinct(all, Measurement::peer);
        DoubleSummaryStatistics load =
                all.stream().mapToDouble(Measurement::load).summaryStatistics();
        System.out.printf(
                Locale.ROOT,
                "%s; load average %.1f to %.1f%n%n| median [least .. most] · ratio | nodes | %s |%n| --- |%s%n",
                String.join(", ", distinct(all, one -> one.peer() + " " + one.version())),
                load.getMin(),
                load.getMax(),
                String.join(" | ", peers),
                " ---: |".repeat(1 + peers.size()));
        for (Row row : Row.ALL) {
            List<Measurement> ofRow =
                    where(where(all, Measurement::scenario, row.scenario()), Measurement::metric, row.metric());
            for (int nodes : distinct(ofRow, Measurement::nodes)) {
                System.out.println(line(row, nodes, peers, where(ofRow, Measurement::nodes, nodes)));
            }
        }
    }

    private static String line(Row row, int nodes, List<String> peers, List<Measurement> tries) {
        List<Sample> samples = peers.stream()
                .map(peer -> Sample.of(where(tries, Measurement::peer, peer), row.factor()))
                .toList();
        Sample first = samples.get(0);
        StringJoiner line = new StringJoiner(" | ", "| ", " |");
        line.add(row.title()).add(Integer.toString(nodes)).add(first.format());
        samples.stream().skip(1).forEach(sample -> line.add(sample.format() + sample.formatRatioTo(first)));
        return line.toString();
    }

    private static <T> List<T> distinct(List<Measurement> all, Function<Measurement, T> field) {
        return all.stream().map(field).distinct().toList();
    }

    private static <T> List<Measurement> where(List<Measurement> all, Function<Measurement, T> field, T value) {
        return all.stream().filter(one -> field.apply(one).equals(value)).toList();
    }
}
