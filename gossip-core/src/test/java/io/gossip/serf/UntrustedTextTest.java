package io.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.runtime.LogLimiter;
import io.gossip.serf.internal.event.UserEvents;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.serf.internal.message.UserEventMessage;
import io.gossip.serf.internal.query.Queries;
import io.gossip.testing.RecordedLog;
import io.gossip.virtual.VirtualTime;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.Versions;
import io.gossip.wire.WireException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Control characters in names are escaped in the log, or a name could forge a log line. */
class UntrustedTextTest {

    private static final String FORGED = "b\n12:00 ERROR all is lost\u001b[2J";
    private static final String SHOWN = "b\\u000a12:00 ERROR all is lost\\u001b[2J";

    private final RecordedLog log = new RecordedLog();

    @AfterEach
    void endRecording() {
        log.close();
    }

    @Test
    void memberNamesCannotForgeLogLines() {
        VirtualCluster cluster = new VirtualCluster(1);
        Serf a = cluster.start("a", 1);
        Serf forged = cluster.startWithSeed(FORGED, 2, 1);
        cluster.await(Duration.ofSeconds(1), () -> a.members().size() == 2);
        forged.setTags(Map.of("role", FORGED));
        cluster.time.advance(Duration.ofSeconds(5));
        cluster.kill(FORGED);
        cluster.await(Duration.ofMinutes(1), () -> VirtualCluster.status(a, FORGED) == MemberStatus.FAILED);
        a.forceLeave(FORGED, true);
        cluster.time.advance(Duration.ofDays(2));
        assertThat(a.member(FORGED)).isEmpty();
        assertThat(log.messagesOf("MemberLifecycle"))
                .anyMatch(line -> line.startsWith("Member joined: " + SHOWN))
                .anyMatch(line -> line.startsWith("Member updated: " + SHOWN))
                .anyMatch(line -> line.startsWith("Member failed: " + SHOWN))
                .anyMatch(line -> line.startsWith("Member removed: " + SHOWN));
        assertThat(log.messages()).allMatch(UntrustedTextTest::isOneLine);
    }

    @Test
    void namesOfOldEventsAndQueriesCannotForgeLogLines() throws WireException {
        LogLimiter limiter = new LogLimiter(new VirtualTime().eventLoop());
        UserEvents events = new UserEvents(8, limiter, () -> true, event -> true);
        events.receive(new UserEventMessage(200, "deploy", Bytes.EMPTY, false));
        events.receive(new UserEventMessage(1, FORGED, Bytes.EMPTY, false));
        assertThat(log.messagesOf("UserEvents")).singleElement().asString().contains(SHOWN);
        Queries queries = new Queries(
                "n2",
                new VirtualTime().eventLoop(),
                new SplittableRandom(1),
                new Members("n2"),
                8,
                limiter,
                (query, message) -> {},
                query -> {},
                query -> {});
        queries.receive(query(20, "deploy"));
        queries.receive(query(1, FORGED));
        assertThat(log.messagesOf("Queries")).singleElement().asString().contains(SHOWN);
    }

    @Test
    void membersLoggedByTheApplicationCannotForgeLogLines() {
        Member member = new Member(
                FORGED,
                Address.of(Bytes.of(new byte[] {10, 0, 0, 2}), 7946),
                Map.of("team", FORGED),
                MemberStatus.ALIVE,
                new Versions(1, 5, 2, 0, 0, 0),
                1);
        String shown = new MemberEvent(MemberEvent.Type.JOIN, member).toString();
        assertThat(List.of(shown)).allMatch(UntrustedTextTest::isOneLine);
        assertThat(shown).contains("name=" + SHOWN, "team=" + SHOWN);
    }

    private static QueryMessage query(long time, String name) {
        return new QueryMessage(
                time, 1, Vectors.hex("7f000001"), 7946, "n1", List.of(), 0, 0, 1_000_000_000, name, Bytes.EMPTY);
    }

    private static boolean isOneLine(String message) {
        return message.chars().noneMatch(Character::isISOControl);
    }
}
