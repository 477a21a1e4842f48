package io.gossip.serf.internal.member;

import static io.gossip.serf.Vectors.hex;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.runtime.LogLimiter;
import io.gossip.virtual.VirtualTime;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Vector: protocol reference, section 9.6. */
class CoordinatesTest {

    private static final String START = "0184aa41646a7573746d656e74cb0000000000000000a54572726f72cb3ff8000000000000"
            + "a6486569676874cb3ee4f8b588e368f1a356656398" + "cb0000000000000000".repeat(8);

    private final List<String> answered = new ArrayList<>();
    private final Members members = new Members("me");
    private final List<Long> moves = new ArrayList<>();
    private final AtomicInteger rejected = new AtomicInteger();
    private final MemberlistMetrics metrics = new MemberlistMetrics() {
        @Override
        public void coordinateMoved(long nanos) {
            moves.add(nanos);
        }

        @Override
        public void coordinateRejected() {
            rejected.incrementAndGet();
        }
    };
    private final Coordinates coordinates = new Coordinates(
            "me",
            members,
            new SplittableRandom(1),
            new LogLimiter(new VirtualTime().eventLoop()),
            metrics,
            answered::add);

    @BeforeEach
    void join() {
        for (String name : List.of("me", "a", "b")) {
            members.add(new MemberRow(LifecycleRig.node(name, 1, Map.of()), Map.of()));
        }
    }

    private void measured(String name, Bytes payload) {
        coordinates.completed(LifecycleRig.node(name, 1, Map.of()), Duration.ofMillis(10), payload);
    }

    @Test
    void startsWhereGoStarts() {
        assertThat(coordinates.ackPayload()).isEqualTo(hex(START));
    }

    @Test
    void movesWithEachAnswer() {
        measured("a", hex(START));
        assertThat(coordinates.of("a")).isNotNull();
        assertThat(coordinates.ackPayload()).isNotEqualTo(hex(START));
        assertThat(coordinates.of("me").distanceTo(coordinates.of("a"))).isPositive();
        assertThat(answered).containsExactly("a");
        assertThat(moves).hasSize(1).allMatch(nanos -> nanos > 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "02", "01", "0181a356656390", "0181a54572726f72cb7ff8000000000000"})
    void ignoresNodesWithoutCoordinatesAndMalformedOnes(String payload) {
        measured("a", hex(payload));
        assertThat(coordinates.of("a")).isNull();
        assertThat(answered).containsExactly("a");
        assertThat(moves).isEmpty();
        assertThat(rejected).hasValue(payload.isEmpty() ? 0 : 1);
    }

    @Test
    void forgetsMembersThatWereRemoved() {
        measured("a", hex(START));
        measured("b", hex(START));
        members.remove(members.get("a"));
        measured("b", hex(START));
        assertThat(coordinates.of("a")).isNull();
        assertThat(coordinates.of("b")).isNotNull();
    }
}
