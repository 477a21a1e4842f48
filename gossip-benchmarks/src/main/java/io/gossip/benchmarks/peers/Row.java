package io.gossip.benchmarks.peers;

import java.util.List;

/**
 * A row of the {@link Table}.
 *
 * @param title what the reader sees
 * @param scenario what was done
 * @param metric what was measured
 * @param factor converts the metric into the unit of the title
 */
record Row(String title, String scenario, String metric, int factor) {

    static final List<Row> ALL = List.of(
            new Row("all join at once, ms", "join", "at_once_s", 1_000),
            new Row("one more joins, ms", "join", "one_s", 1_000),
            new Row("one event, ms", "event", "all_s", 1_000),
            new Row("100 events at once, ms", "burst", "100_s", 1_000),
            new Row("10,000 events at once, ms", "burst", "10000_s", 1_000),
            new Row("of these, arrived within 5 s, %", "burst", "10000_percent", 1),
            new Row("the first node is ready, ms", "startup", "call_ms", 1),
            new Row("idle: CPU per node and minute, s", "idle", "cpu_s_per_node_min", 1),
            new Row("idle: packets per node and second", "idle", "packets_per_node_s", 1),
            new Row("idle: bytes per node and second", "idle", "bytes_per_node_s", 1),
            new Row("idle: heap per node, KB", "idle", "heap_kb_per_node", 1),
            new Row("idle: resident memory per node, KB", "idle", "rss_kb_per_node", 1),
            new Row("an old instance is removed, median, s", "deploy", "avoided_median_s", 1),
            new Row("an old instance is removed, slowest, s", "deploy", "avoided_last_s", 1),
            new Row("a new instance is listed, median, s", "deploy", "offered_median_s", 1),
            new Row("a new instance is listed, slowest, s", "deploy", "offered_last_s", 1),
            new Row("deployment: live members declared dead", "deploy", "wrongful_failures", 1),
            new Row("a silent member is avoided, median, s", "zone", "avoided_median_s", 1),
            new Row("a silent member is avoided, slowest, s", "zone", "avoided_last_s", 1),
            new Row("a silent member is declared dead, median, s", "zone", "failed_median_s", 1),
            new Row("a silent member is declared dead, slowest, s", "zone", "failed_last_s", 1),
            new Row("lost zone: live members declared dead", "zone", "wrongful_failures", 1));
}
