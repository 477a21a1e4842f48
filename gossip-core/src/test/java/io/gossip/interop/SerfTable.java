package io.gossip.interop;

import java.io.IOException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What has worked between Java nodes and serf agents, as the second part of {@code docs/interop.md}. Tests may add to it at the same time. */
final class SerfTable {

    /** What Java nodes and agents do together; each row has a test in {@link SerfMatrixIT}. */
    enum Row {
        EVENTS("user events in both directions"),
        QUERIES(
                "queries in both directions, to all members or to those with a given name or tag, with confirmations of receipt"),
        RELAYS("other members relay confirmations and answers in both directions, while direct packets are lost"),
        KEYS("either side adds a key on all members, makes it the one that encrypts, removes it, and lists the keys"),
        ROUND_TRIPS("either side estimates round-trip times of 30, 90 and 150 ms, with a median error below 20 %"),
        SNAPSHOT_OF_AGENT("a Java node restarts from the snapshot file of an agent"),
        SNAPSHOT_OF_JAVA("an agent restarts from the snapshot file of a Java node"),
        NAME_OF_AGENT("a Java node that takes the name of an agent loses the vote on that name"),
        NAME_OF_JAVA("an agent that takes the name of a Java node loses the vote on that name");

        private final String title;

        Row(String title) {
            this.title = title;
        }
    }

    private static final String INTRODUCTION = """

            Three Java nodes and three agents form an encrypted cluster. They exchange events and queries, change the keys and estimate round-trip times,
            all at once. Meanwhile no member fails, and none receives anything that it cannot read. The last four rows are tested in separate clusters. They concern
            [snapshot files](cluster.md#restarts-without-seeds), and the vote that decides between [two nodes with one name](troubleshooting.md#two-instances-with-one-name).

            """;

    private final Map<Row, Set<SerfRelease>> worked = Collections.synchronizedMap(new EnumMap<>(Row.class));

    void worked(Row row, SerfRelease release) {
        worked.merge(row, EnumSet.of(release), (some, more) -> {
            some.addAll(more);
            return some;
        });
    }

    /** Compares the table with the documentation, unless a test has failed or was not run. */
    void assertIsDocumented() throws IOException {
        Set<SerfRelease> all = EnumSet.allOf(SerfRelease.class);
        if (!Stream.of(Row.values()).allMatch(row -> all.equals(worked.get(row)))) {
            return;
        }
        StringBuilder text = new StringBuilder(InteropDocument.SERF_HEADING).append(INTRODUCTION);
        text.append(InteropTable.row("operation", all.stream().map(SerfRelease::title)));
        text.append(InteropTable.row("---", all.stream().map(release -> "---")));
        for (Row row : Row.values()) {
            text.append(InteropTable.row(row.title, all.stream().map(release -> "yes")));
        }
        InteropDocument.assertSecondPart(text.toString());
    }
}
