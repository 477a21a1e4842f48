package io.gossip.benchmarks.longrun;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a process holds at one moment. Its meters are counted as the time series that Prometheus would get. The former members are those that
 * have left or failed, and that its node still lists.
 */
record Sample(long time, String process, long heap, long threads, long descriptors, long meters, long formerMembers) {

    private static final String FILE = "samples.tsv";

    static Sample take(Server server) throws IOException, InterruptedException {
        long time = System.currentTimeMillis();
        List<String> series = server.get(Server.PORT, "/actuator/prometheus")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
        double formerMembers = series.stream()
                .filter(line -> line.matches("gossip_members\\{.*status=\"(left|failed)\".*"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
        return new Sample(
                time,
                server.name(),
                Histogram.take(server, time).totalBytes(),
                count(server, "task"),
                count(server, "fd"),
                series.size(),
                Math.round(formerMembers));
    }

    private static long count(Server server, String folder) throws IOException {
        try (Stream<Path> entries =
                Files.list(Path.of("/proc", Long.toString(server.process().pid()), folder))) {
            return entries.count();
        }
    }

    static List<Sample> readAll() throws IOException {
        return Rows.read(
                FILE,
                row -> new Sample(
                        Long.parseLong(row[0]),
                        row[1],
                        Long.parseLong(row[2]),
                        Long.parseLong(row[3]),
                        Long.parseLong(row[4]),
                        Long.parseLong(row[5]),
                        Long.parseLong(row[6])));
    }

    void write() {
        Rows.append(FILE, time, process, heap, threads, descriptors, meters, formerMembers);
    }
}
