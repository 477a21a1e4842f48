package io.gossip.serf.internal.query;

import static io.gossip.serf.Vectors.ascii;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.serf.MemberStatus;
import io.gossip.serf.Query;
import io.gossip.serf.QueryResult;
import io.gossip.serf.ReceivedQuery;
import io.gossip.serf.Serf;
import io.gossip.serf.VirtualCluster;
import io.gossip.testing.RecordedLog;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Queries between the applications of whole nodes. */
class ClusterQueriesTest {

    private static final Query LOAD = Query.of("load", ascii("cpu"));

    private final VirtualCluster cluster = new VirtualCluster(1);
    private Serf a;
    private Serf b;
    private Serf c;

    @BeforeEach
    void start() {
        a = cluster.start("a", 1);
        b = cluster.startWithSeed("b", 2, 1);
        c = cluster.startWithSeed("c", 3, 1);
        CompletableFuture<Void> tagged = c.setTags(Map.of("role", "web"));
        cluster.await(
                Duration.ofSeconds(5),
                () -> tagged.isDone()
                        && List.of(a, b, c).stream()
                                .allMatch(serf -> serf.members().size() == 3));
        for (Serf serf : List.of(a, b, c)) {
            serf.onQuery(
                    "load",
                    query -> query.answer(
                            ascii(query.text() + " of " + serf.self().name() + " for " + query.from())));
        }
    }

    private QueryResult result(CompletableFuture<QueryResult> future) {
        cluster.await(Duration.ofSeconds(10), future::isDone);
        return future.join();
    }

    @Test
    void allMembersAnswerAndTheQueryEndsEarly() {
        List<String> answers = new ArrayList<>();
        CompletableFuture<QueryResult> future = a.query(LOAD, (member, answer) -> answers.add(member));
        cluster.await(Duration.ofSeconds(1), future::isDone);
        assertThat(future.join().answers())
                .isEqualTo(Map.of(
                        "a", ascii("cpu of a for a"), "b", ascii("cpu of b for a"), "c", ascii("cpu of c for a")));
        assertThat(future.join().unanswered()).isEmpty();
        assertThat(future.join().unreached()).isEmpty();
        assertThat(answers).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void onlyAddressedMembersAnswer() {
        assertThat(result(a.query(LOAD.toNodes("b", "unknown"))).answers()).containsOnlyKeys("b");
        assertThat(result(a.query(LOAD.toTag("role", "^w"))).answers()).containsOnlyKeys("c");
        assertThat(result(a.query(LOAD.toTag("role", "^w").toNodes("b"))).answers())
                .isEmpty();
    }

    @Test
    void theResultTellsMembersWithoutAHandlerFromThoseThatWereNotReached() {
        c.onQuery("time", query -> query.answer(Bytes.EMPTY));
        cluster.kill("b");
        QueryResult result = result(a.query(Query.of("time", Bytes.EMPTY)));
        assertThat(result.answers()).containsOnlyKeys("c");
        assertThat(result.unanswered()).containsExactly("a");
        assertThat(result.unreached()).containsExactly("b");
    }

    @Test
    void aHandlerMayAnswerLaterButOnlyOnceAndInTime() {
        List<ReceivedQuery> received = new ArrayList<>();
        b.onQuery("slow", received::add);
        CompletableFuture<QueryResult> future =
                a.query(Query.of("slow", Bytes.EMPTY).toNodes("b").within(Duration.ofSeconds(2)));
        cluster.time.advance(Duration.ofSeconds(1));
        ReceivedQuery query = received.get(0);
        assertThat(query.remaining())
                .isBetween(Duration.ofMillis(900), Duration.ofSeconds(1).plusMillis(100));
        query.answer(ascii("done"));
        assertThat(result(future).answers()).isEqualTo(Map.of("b", ascii("done")));
        assertThatThrownBy(() -> query.answer(Bytes.EMPTY).join()).hasMessageContaining("has been answered already");
        cluster.time.advance(Duration.ofSeconds(2));
        assertThatThrownBy(() -> query.answer(Bytes.EMPTY).join()).hasMessageContaining("too late");
    }

    @Test
    void relaysDeliverAnswersThatTheAskingNodeWouldMiss() {
        cluster.net.blockPacketsOneWay(
                cluster.transport("b").localAddress(), cluster.transport("a").localAddress());
        Query toB = LOAD.toNodes("b").within(Duration.ofSeconds(1));
        assertThat(result(a.query(toB)).answers()).isEmpty();
        assertThat(result(a.query(toB.relayedBy(1))).answers()).containsOnlyKeys("b");
    }

    @Test
    void relaysDeliverAcknowledgementsToo() {
        cluster.net.blockPacketsOneWay(
                cluster.transport("b").localAddress(), cluster.transport("a").localAddress());
        Query unhandled = Query.of("time", Bytes.EMPTY).toNodes("b").within(Duration.ofSeconds(1));
        assertThat(result(a.query(unhandled)).unreached()).containsExactly("b");
        assertThat(result(a.query(unhandled.relayedBy(1))).unanswered()).containsExactly("b");
    }

    @Test
    void aNamedMemberThatIsUnknownOrHasFailedWasNotReached() {
        cluster.kill("b");
        cluster.await(Duration.ofMinutes(1), () -> VirtualCluster.status(a, "b") == MemberStatus.FAILED);
        QueryResult result = result(a.query(LOAD.toNodes("b", "c", "typo")));
        assertThat(result.answers()).containsOnlyKeys("c");
        assertThat(result.unreached()).containsExactlyInAnyOrder("b", "typo");
    }

    @Test
    void aNodeAnswersItselfEvenIfItDoesNotReachItsOwnAddress() {
        cluster.net.blockPackets(
                cluster.transport("a").localAddress(), cluster.transport("a").localAddress());
        assertThat(result(a.query(LOAD.toNodes("a"))).answers()).containsOnlyKeys("a");
    }

    @Test
    void repetitionsThatFollowEachOtherAreAllowed() {
        CompletableFuture<Void> tagged = c.setTags(Map.of("id", "123e4567-e89b-12d3-a456-426614174000"));
        cluster.await(Duration.ofSeconds(5), tagged::isDone);
        cluster.time.advance(Duration.ofSeconds(1));
        Query withUuid = LOAD.toTag("id", "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$");
        assertThat(result(a.query(withUuid)).answers()).containsOnlyKeys("c");
        assertThatThrownBy(() -> result(a.query(LOAD.toTag("id", "((a{20}){20}){20}"))))
                .hasMessageContaining("repetitions");
    }

    @Test
    void sendersLearnWhatIsWrongWithTheirQuery() {
        assertThatThrownBy(() -> result(a.query(LOAD.toTag("role", "web("))))
                .hasMessageContaining("query 'load' has a malformed regular expression");
        assertThatThrownBy(() -> result(a.query(Query.of("load", ascii("x".repeat(1_400))))))
                .hasMessageContaining("query 'load' does not fit into a packet");
        assertThatThrownBy(() -> result(a.query(Query.of("_serf_ping", Bytes.EMPTY))))
                .hasMessageContaining("reserved");
        assertThatIllegalArgumentException().isThrownBy(() -> LOAD.relayedBy(256));
    }

    @Test
    void anAnswerThatIsTooLongIsRejectedAndLogged() {
        List<CompletableFuture<Void>> answered = new ArrayList<>();
        b.onQuery("report", query -> answered.add(query.answer(ascii("x".repeat(1_400)))));
        try (RecordedLog log = new RecordedLog()) {
            result(a.query(Query.of("report", Bytes.EMPTY).toNodes("b").within(Duration.ofSeconds(1))));
            assertThat(log.messages()).anyMatch(line -> line.startsWith("Cannot answer query 'report'"));
        }
        assertThatThrownBy(answered.get(0)::join).hasMessageContaining("Cannot answer query 'report'");
    }

    @Test
    void anotherAnswerIsPossibleAfterOneThatWasTooLong() {
        b.onQuery(
                "report",
                query -> query.answer(ascii("x".repeat(1_400))).exceptionally(tooLong -> {
                    query.answer(ascii("too long"));
                    return null;
                }));
        QueryResult result = result(a.query(Query.of("report", Bytes.EMPTY).toNodes("b")));
        assertThat(result.answers()).isEqualTo(Map.of("b", ascii("too long")));
    }
}
