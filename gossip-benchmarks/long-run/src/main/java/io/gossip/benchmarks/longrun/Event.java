package io.gossip.benchmarks.longrun;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Something that was done to the cluster, with the pause after it. Events do not overlap. */
record Event(long began, long ended, Kind kind, int replaced, String detail) {

    enum Kind {
        DEPLOYMENT("deployment of three instances", 10),
        KILL("an instance is killed and replaced", 6),
        FREEZE("an instance is frozen for 1 to 25 s", 3),
        KEY_CHANGE("the key changes", 3),
        AGENT_RESTART("the second agent is stopped or killed, and replaced", 1);

        final String label;
        private final int weight;

        Kind(String label, int weight) {
            this.label = label;
            this.weight = weight;
        }

        static Kind draw(Random random) {
            List<Kind> lots = Stream.of(values())
                    .flatMap(kind -> Stream.generate(() -> kind).limit(kind.weight))
                    .toList();
            return lots.get(random.nextInt(lots.size()));
        }
    }

    private static final String FILE = "events.tsv";

    static List<Event> readAll() throws IOException {
        return Rows.read(
                FILE,
                row -> new Event(
                        Long.parseLong(row[0]),
                        Long.parseLong(row[1]),
                        Kind.valueOf(row[2]),
                        Integer.parseInt(row[3]),
                        row[4]));
    }

    void write() {
        Rows.append(FILE, began, ended, kind, replaced, detail);
    }

    /** The end of a call decides, because a kill also fails calls that began before it. */
    boolean covers(Call call) {
        return began <= call.ended() && call.ended() < ended;
    }
}
