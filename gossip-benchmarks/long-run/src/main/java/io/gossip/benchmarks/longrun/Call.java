package io.gossip.benchmarks.longrun;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A call that has ended. Its times are milliseconds since the epoch, and its failure is empty if it has succeeded. */
record Call(long began, long ended, String caller, String service, Kind kind, String failure) {

    enum Kind {
        GET,
        POST,
        GRPC
    }

    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final String FILE = "calls.tsv";

    static List<Call> readAll() throws IOException {
        return Rows.read(
                FILE,
                row -> new Call(
                        Long.parseLong(row[0]), Long.parseLong(row[1]), row[2], row[3], Kind.valueOf(row[4]), row[5]));
    }

    void write() {
        Rows.append(FILE, began, ended, caller, service, kind, failure);
    }

    boolean failed() {
        return !failure.isEmpty();
    }
}
