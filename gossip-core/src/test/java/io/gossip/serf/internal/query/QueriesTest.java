package io.gossip.serf.internal.query;

import static io.gossip.serf.Vectors.hex;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.runtime.LogLimiter;
import io.gossip.serf.Query;
import io.gossip.serf.Vectors;
import io.gossip.serf.internal.member.LifecycleRig;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.message.QueryFilter;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.virtual.VirtualTime;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueriesTest {

    private final List<String> sent = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private final List<String> internal = new ArrayList<>();
    private final List<Long> timeouts = new ArrayList<>();
    private final VirtualTime time = new VirtualTime();
    private final Members members = new Members("n2");
    private final Queries queries = new Queries(
            "n2",
            time.eventLoop(),
            new SplittableRandom(1),
            members,
            8,
            new LogLimiter(new VirtualTime().eventLoop()),
            (query, message) -> sent.add(Address.of(query.ip(), query.port()) + " " + hex(message)),
            query -> internal.add(query.name()),
            query -> {
                asked.add(query.name());
                timeouts.add(query.timeoutNanos());
            });

    @BeforeEach
    void joinAsWebServer() {
        Map<String, String> tags = Map.of("role", "webserver");
        members.add(new MemberRow(LifecycleRig.node("n2", 2, tags), tags));
    }

    @Test
    void confirmsAQueryThatWantsItOnce() {
        QueryMessage query = query(3, 0x12345678, QueryMessage.ACK, List.of());
        assertThat(queries.receive(query)).isTrue();
        assertThat(queries.receive(query)).isFalse();
        assertThat(sent)
                .containsExactly("127.0.0.1:7946 "
                        + "0585a5466c61677301a446726f6da26e32a24944ce12345678a54c54696d6503a75061796c6f6164c0");
    }

    @Test
    void passesOnButDoesNotConfirmAQueryThatDoesNotWantIt() {
        assertThat(queries.receive(query(3, 1, 0, List.of()))).isTrue();
        assertThat(sent).isEmpty();
    }

    @Test
    void doesNotPassOnWhatShallNotBe() {
        assertThat(queries.receive(query(3, 1, QueryMessage.ACK | QueryMessage.NO_BROADCAST, List.of())))
                .isFalse();
        assertThat(sent).hasSize(1);
    }

    @Test
    void tellsQueriesOfOneTimeApartByTheirId() {
        queries.receive(query(3, 1, 0, List.of()));
        assertThat(queries.receive(query(3, 2, 0, List.of()))).isTrue();
        assertThat(queries.receive(query(4, 1, 0, List.of()))).isTrue();
    }

    @Test
    void witnessesTheTimeAndIgnoresWhatIsTooOld() {
        queries.receive(query(20, 1, 0, List.of()));
        assertThat(queries.clock().time()).isEqualTo(21);
        assertThat(queries.receive(query(12, 1, QueryMessage.ACK, List.of()))).isFalse();
        assertThat(sent).isEmpty();
    }

    @Test
    void confirmsIfItIsAmongThoseAsked() {
        queries.receive(query(3, 1, QueryMessage.ACK, List.of(hex(Vectors.NODE_FILTER))));
        assertThat(sent).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0091a26e31", "0090", "00c0", "00", "00a26e32", "", "09"})
    void forwardsButIgnoresQueriesToOtherNodesAndThoseWithUnknownFilters(String filter) {
        assertThat(queries.receive(query(3, 1, QueryMessage.ACK, List.of(hex(filter)))))
                .isTrue();
        assertThat(sent).isEmpty();
        assertThat(asked).isEmpty();
    }

    @Test
    void answersQueriesWithAMatchingTag() {
        queries.receive(query(3, 1, 0, List.of(hex("0182a445787072a45e776562a3546167a4726f6c65"))));
        assertThat(asked).containsExactly("load");
    }

    @ParameterizedTest
    @ValueSource(strings = {"^server", "web(", "((a{100}){100}){100}"})
    void ignoresExpressionsThatDoNotMatchAreMalformedOrTooExpensive(String expression) {
        Query question = Query.of("load", Bytes.EMPTY).toTag("role", expression);
        assertThat(queries.receive(query(3, 1, QueryMessage.ACK, QueryFilter.encode(question))))
                .isTrue();
        assertThat(sent).isEmpty();
        assertThat(asked).isEmpty();
    }

    @Test
    void queriesForSerfItselfAreNotPassedToTheApplication() {
        queries.receive(new QueryMessage(
                3, 1, hex("7f000001"), 7946, "n1", List.of(), QueryMessage.ACK, 0, 1, "_serf_ping", Bytes.EMPTY));
        assertThat(sent).hasSize(1);
        assertThat(asked).isEmpty();
        assertThat(internal).containsExactly("_serf_ping");
    }

    @Test
    void allFiltersMustPass() {
        queries.receive(query(3, 1, QueryMessage.ACK, List.of(hex(Vectors.NODE_FILTER), hex("0091a26e31"))));
        assertThat(sent).isEmpty();
    }

    @Test
    void doesNotConfirmToAnAddressThatIsNone() {
        QueryMessage query =
                new QueryMessage(3, 1, hex("7f00"), 7946, "n1", List.of(), QueryMessage.ACK, 0, 1, "load", Bytes.EMPTY);
        assertThat(queries.receive(query)).isTrue();
        assertThat(sent).isEmpty();
    }

    @Test
    void queryForManyIsPassedOnAtOnceAndHandledAtARandomMoment() {
        for (int id = 0; id < 100; id++) {
            assertThat(queries.receive(spread(id, 200))).isTrue();
        }
        assertThat(sent).isEmpty();
        time.advance(Duration.ofMillis(100));
        assertThat(asked).hasSizeBetween(35, 65).hasSameSizeAs(sent);
        time.advance(Duration.ofMillis(100));
        assertThat(asked).hasSize(100).hasSameSizeAs(sent);
    }

    @Test
    void handlersKeepTwoThirdsOfTheTimeoutAndKnowWhatIsLeft() {
        for (int id = 0; id < 100; id++) {
            queries.receive(spread(id, 1_000_000));
        }
        time.advance(Duration.ofMillis(334));
        assertThat(timeouts).hasSize(100).allMatch(nanos -> nanos > 666_000_000 && nanos < 1_000_000_000);
    }

    @Test
    void aFloodOfQueriesIsNotKept() {
        for (int id = 0; id < Queries.MAX_PUT_OFF + 10; id++) {
            queries.receive(spread(id, 200));
        }
        assertThat(asked).hasSize(10);
    }

    @Test
    void queriesThatWaitEndWithTheNode() {
        queries.receive(spread(1, 200));
        queries.close();
        time.advance(Duration.ofSeconds(1));
        assertThat(asked).isEmpty();
    }

    private static QueryMessage spread(long id, long millis) {
        return query(3, id, QueryMessage.ACK | QueryMessage.spreadOver(millis), List.of());
    }

    private static QueryMessage query(long time, long id, long flags, List<Bytes> filters) {
        return new QueryMessage(
                time, id, hex("7f000001"), 7946, "n1", filters, flags, 0, 1_000_000_000, "load", Bytes.EMPTY);
    }
}
