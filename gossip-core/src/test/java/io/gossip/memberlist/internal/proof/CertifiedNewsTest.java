package io.gossip.memberlist.internal.proof;

import static io.gossip.memberlist.internal.proof.FakeIdentities.chain;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Environment;
import io.gossip.memberlist.Identities;
import io.gossip.memberlist.JoinResult;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.OwnAddress;
import io.gossip.memberlist.internal.proof.FakeIdentities.Chained;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with a certificate sends its news straight to all members, unless they would all open a stream to it for that. */
class CertifiedNewsTest {

    private static final int SIZE = 30;
    private static final Duration ONE_HOP = Duration.ofMillis(3);
    private static final Duration A_MOMENT = Duration.ofSeconds(3);

    private final VirtualTime time = new VirtualTime();
    private final VirtualNetwork net = new VirtualNetwork(time, new SplittableRandom(1));
    private final List<Serf> others = new ArrayList<>();
    private int started;

    @Test
    void joinAndTagsTakeOneHopIfNamesAreIgnored() {
        form(number -> Identities.UNCHECKED);
        assertOneHopWithoutStreams(join(Identities.UNCHECKED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void joinAndTagsTakeOneHopIfTheCertificateFitsIntoThePacket(boolean verified) {
        form(number -> new Chained(chain(number, 600), verified));
        assertOneHopWithoutStreams(join(new Chained(chain(99, 600), verified)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChainThatMustBeFetchedIsLeftToGossipUntilItHasSpread(boolean intermediate) {
        form(number -> new Chained(chain(number, 600), true));
        Serf author = join(new Chained(intermediate ? chain(99, 400, 400) : chain(99, 1_300), true));
        assertGossipWithFewStreams(author, "first");

        time.advance(CertificateChains.SPREADING);
        assertOneHopWithoutStreams(author);
    }

    @Test
    void aNodeThatHasLongBeenAloneLeavesItsChainToGossip() {
        form(number -> new Chained(chain(number, 600), true));
        Serf author = start(new Chained(chain(99, 400, 400), true));
        time.advance(CertificateChains.SPREADING);
        join(author, others.get(0));
        assertGossipWithFewStreams(author, "first");
    }

    @Test
    void aRenewedChainIsLeftToGossip() {
        form(number -> new Chained(chain(number, 600), true));
        Chained identities = new Chained(chain(98, 400, 400), true);
        Serf author = join(identities);
        time.advance(CertificateChains.SPREADING.plus(A_MOMENT));
        identities.chain = chain(99, 400, 400);
        assertGossipWithFewStreams(author, "renewed");
    }

    @Test
    void aNodeThatMergesClustersWithDifferentKeysLeavesItsNewsToGossip() {
        Serf author = start(Identities.UNCHECKED);
        join(start(Identities.UNCHECKED), author);
        time.advance(A_MOMENT); // the older key wins, which none of the others has
        form(number -> Identities.UNCHECKED);
        Set<InetSocketAddress> receivers = new HashSet<>();
        net.onPacket(packet -> {
            if (packet.from().equals(address(author))) {
                receivers.add(packet.to());
            }
        });
        join(author, others.get(0));
        time.advance(ONE_HOP);
        assertThat(receivers).hasSizeLessThan(SIZE / 2);

        time.advance(Duration.ofMinutes(1));
        assertOneHopWithoutStreams(author);
    }

    private void assertOneHopWithoutStreams(Serf author) {
        Set<InetAddress> callers = streamsTo(author);
        time.advance(ONE_HOP);
        assertThat(others).allMatch(node -> node.member(author.self().name()).isPresent());
        setTag(author, "direct");
        time.advance(ONE_HOP);
        assertThat(knowing(author, "direct")).isEqualTo(SIZE);
        time.advance(A_MOMENT);
        assertThat(callers).as("the first receivers of gossip").hasSizeLessThanOrEqualTo(4);
    }

    private void assertGossipWithFewStreams(Serf author, String value) {
        Set<InetAddress> callers = streamsTo(author);
        setTag(author, value);
        time.advance(A_MOMENT);
        assertThat(knowing(author, value)).isEqualTo(SIZE);
        assertThat(callers).hasSizeLessThan(SIZE / 2);
    }

    private void form(IntFunction<Identities> identities) {
        for (int i = 0; i < SIZE; i++) {
            others.add(start(identities.apply(i)));
            if (i > 0) {
                join(others.get(i), others.get(0));
            }
        }
        time.advance(Duration.ofSeconds(10));
        assertThat(others).allMatch(node -> node.members().size() == SIZE);
        net.setLatency(Duration.ofMillis(2));
    }

    private Serf join(Identities identities) {
        Serf node = start(identities);
        join(node, others.get(0));
        return node;
    }

    private void join(Serf node, Serf seed) {
        CompletableFuture<JoinResult> joined =
                node.join(List.of(address(seed).getAddress().getHostAddress()));
        assertThat(time.advanceUntil(joined::isDone, A_MOMENT)).isTrue();
    }

    private Serf start(Identities identities) {
        int number = ++started;
        VirtualTransport transport = net.bind("10.0.0." + number, 7946);
        transport.certify();
        CompletableFuture<Serf> node = Serf.start(
                SerfConfig.builder(MemberlistConfig.lan("n" + number).build()).build(),
                new Environment(
                        transport.eventLoop(),
                        transport,
                        net.resolver(),
                        new SplittableRandom(number),
                        new SplittableRandom(-number),
                        time.dispatcher(),
                        OwnAddress.FIXED,
                        identities),
                MemberlistMetrics.NONE,
                List.of());
        time.runUntilIdle();
        return node.join();
    }

    private static void setTag(Serf node, String value) {
        assertThat(node.setTags(Map.of("news", value))).isNotCompletedExceptionally();
    }

    private long knowing(Serf author, String value) {
        return others.stream()
                .flatMap(node -> node.member(author.self().name()).stream())
                .filter(member -> value.equals(member.tags().get("news")))
                .count();
    }

    /** The hosts that open a stream to a node from now on. */
    private Set<InetAddress> streamsTo(Serf node) {
        Set<InetAddress> callers = new HashSet<>();
        net.onStream(piece -> {
            if (piece.to().equals(address(node))) {
                callers.add(piece.from().getAddress());
            }
        });
        return callers;
    }

    private static InetSocketAddress address(Serf node) {
        return node.self().address().socketAddress();
    }
}
