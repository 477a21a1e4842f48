package io.gossip.serf;

import static io.gossip.serf.Vectors.ascii;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes without a snapshot file that have just started. The only seed is "a". */
class FirstSecondsTest {

    private static final Duration SOON = Duration.ofSeconds(5);

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<String> received = new ArrayList<>();

    private Serf a;
    private Serf b;

    @BeforeEach
    void startThreeWithAnEvent() {
        a = cluster.startWithSeed("a", 1, 1);
        b = cluster.startWithSeed("b", 2, 1);
        cluster.startWithSeed("c", 3, 1);
        cluster.time.advance(SOON);
        b.sendEvent("event", ascii("old"));
        cluster.time.advance(Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aSeedThatIsBackBeforeTheOthersNoticeSeesThemAtOnce(int secondsDown) {
        restartSeed(Duration.ofSeconds(secondsDown));

        cluster.await(Duration.ofSeconds(2), () -> a.members().size() == 3);
        cluster.time.advance(Duration.ofMinutes(2));
        assertThat(received).isEmpty();
    }

    @Test
    void aRestartedSeedSeesTheOthersEvenIfANewcomerHasJoinedIt() {
        restartSeed(Duration.ZERO);
        cluster.startWithSeed("d", 4, 1);

        cluster.await(Duration.ofSeconds(4), () -> a.members().size() == 4);
    }

    @Test
    void aRestartedSeedGetsNoOldEventFromARegularExchangeOfStates() {
        restartSeed(Duration.ZERO);
        for (String other : List.of("b", "c")) {
            cluster.net.blockPackets(
                    cluster.transport(other).localAddress(),
                    cluster.transport("a").localAddress());
        }

        cluster.await(Duration.ofMinutes(5), () -> a.members().size() == 3);
        cluster.time.advance(Duration.ofMinutes(1));
        assertThat(received).isEmpty();
    }

    @Test
    void allMembersGetAnEventThatIsSentBeforeTheJoin() {
        b.onEvent(event -> received.add(event.text()));
        a.onEvent(event -> received.add(event.text()));
        cluster.startWithSeed("late", 5, 1).onEvent(event -> received.add(event.text()));
        cluster.time.advance(SOON);

        CompletableFuture<Void> sent = cluster.startWithSeed("d", 4, 1).sendEvent("event", ascii("hello"));
        cluster.await(SOON, sent::isDone);
        cluster.time.runUntilIdle();

        assertThat(sent).isCompleted();
        assertThat(received).containsExactly("hello", "hello", "hello");
    }

    @Test
    void aNodeWhoseSeedsAreDownSendsItsEventsOnceItKnowsThat() {
        CompletableFuture<Void> sent = cluster.startWithSeed("d", 4, 99).sendEvent("event", ascii("hello"));

        cluster.await(Duration.ofSeconds(11), sent::isDone);
        assertThat(sent).isCompleted();
    }

    private void restartSeed(Duration down) {
        cluster.kill("a");
        cluster.time.advance(down);
        a = cluster.startWithSeed("a", 1, 1);
        a.onEvent(event -> received.add(event.text()));
    }
}
