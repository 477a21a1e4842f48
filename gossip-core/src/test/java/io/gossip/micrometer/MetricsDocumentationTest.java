package io.gossip.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each of Go's series has a meter. The agent's {@code MetersReferenceTest} compares the page with the code. */
class MetricsDocumentationTest {

    private static final Path PAGE = Path.of("..", "docs", "reference", "meters.md");

    /** From the protocol references: memberlist, section 15, and what applications need of Serf, section 15. */
    private static final List<String> GO = List.of(
            "memberlist.udp.sent",
            "memberlist.udp.received",
            "memberlist.tcp.accept",
            "memberlist.tcp.connect",
            "memberlist.tcp.sent",
            "memberlist.msg.alive",
            "memberlist.msg.suspect",
            "memberlist.msg.dead",
            "memberlist.degraded.probe",
            "memberlist.degraded.timeout",
            "memberlist.health.score",
            "memberlist.probeNode",
            "memberlist.gossip",
            "memberlist.pushPullNode",
            "memberlist.queue.broadcasts",
            "memberlist.size.remote",
            "memberlist.size.local",
            "memberlist.node.instances",
            "serf.msgs.received",
            "serf.msgs.sent",
            "serf.member.flap",
            "serf.coordinate.adjustment-ms",
            "serf.coordinate.rejected",
            "serf.snapshot.appendLine",
            "serf.snapshot.compact",
            "serf.events",
            "serf.queries",
            "serf.query_responses",
            "serf.query_duplicate_acks",
            "serf.query_duplicate_responses",
            "serf.queue.Intent",
            "serf.queue.Query",
            "serf.queue.Event");

    /** A row with the meter, its type, unit, tags and meaning, and Go's names. */
    private static final Pattern ROW =
            Pattern.compile("^\\| `gossip[a-z.]+` \\|(?:[^|\\n]*\\|){4}([^|\\n]*)\\|$", Pattern.MULTILINE);

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    @Test
    void theTableHasAllSeriesOfGo() throws IOException {
        assertThat(ROW.matcher(Files.readString(PAGE))
                        .results()
                        .flatMap(row -> CODE.matcher(row.group(1)).results())
                        .map(name -> name.group(1)))
                .containsExactlyInAnyOrderElementsOf(GO);
    }
}
