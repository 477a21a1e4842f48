package io.gossip.benchmarks.longrun;

import io.gossip.benchmarks.common.Processes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The live objects of a JVM, by the names of their classes. */
record Histogram(Map<String, Long> objects, Map<String, Long> bytes) {

    private static final Pattern ROW = Pattern.compile("(?m)^ *\\d+: +(\\d+) +(\\d+) +(\\S+)");

    /** Makes the JVM collect its whole heap first. */
    static Histogram take(Server server, long time) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder(
                        Processes.jdkTool("jcmd"),
                        "-J-XX:TieredStopAtLevel=1",
                        Long.toString(server.process().pid()),
                        "GC.class_histogram")
                .redirectErrorStream(true)
                .redirectOutput(file(server.name(), time))
                .start();
        if (jcmd.waitFor() != 0) {
            throw new IOException("No histogram; see " + file(server.name(), time));
        }
        return read(server.name(), time);
    }

    static Histogram read(String process, long time) throws IOException {
        Histogram histogram = new Histogram(new HashMap<>(), new HashMap<>());
        Matcher row = ROW.matcher(Files.readString(file(process, time).toPath()));
        while (row.find()) {
            histogram.objects.merge(row.group(3), Long.parseLong(row.group(1)), Long::sum);
            histogram.bytes.merge(row.group(3), Long.parseLong(row.group(2)), Long::sum);
        }
        return histogram;
    }

    private static File file(String process, long time) {
        return new File("histograms", process + "-" + time + ".txt");
    }

    long objects(String className) {
        return objects.getOrDefault(className, 0L);
    }

    long bytes(String className) {
        return bytes.getOrDefault(className, 0L);
    }

    long totalBytes() {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }
}
