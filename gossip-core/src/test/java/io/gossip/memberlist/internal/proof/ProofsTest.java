package io.gossip.memberlist.internal.proof;

import static io.gossip.memberlist.internal.proof.FakeIdentities.chain;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Environment;
import io.gossip.memberlist.Identities;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistNode;
import io.gossip.memberlist.OwnAddress;
import io.gossip.memberlist.RecordedApplication;
import io.gossip.memberlist.RecordedMetrics;
import io.gossip.memberlist.Say;
import io.gossip.memberlist.internal.content.Downloads;
import io.gossip.memberlist.internal.content.Pages;
import io.gossip.memberlist.internal.proof.FakeIdentities.Chained;
import io.gossip.testing.RecordedLog;
import io.gossip.virtual.DirectDispatcher;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.MessageCodec;
import io.gossip.wire.MsgpackCodec;
import io.gossip.wire.WireException;
import io.gossip.wire.WireLimits;
import io.gossip.wire.WireOutput;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How proofs and their chains travel through a cluster (protocol reference, section 12.6). */
class ProofsTest {

    private static final Duration A_MOMENT = Duration.ofSeconds(2);
    private static final Duration SEVERAL_EXCHANGES = Duration.ofMinutes(3);

    private final VirtualTime time = new VirtualTime();
    private final VirtualNetwork net = new VirtualNetwork(time, new SplittableRandom(1));
    private final List<Member> members = new ArrayList<>();
    private final RecordedLog log = new RecordedLog();
    private Duration exchangeInterval = Duration.ofSeconds(30);
    private boolean codecCarriesChains = true;

    @AfterEach
    void closeLog() {
        log.close();
    }

    @Test
    void eachChainIsFetchedOnceAndAnnouncementsOnlyCarryFingerprints() {
        for (int i = 0; i < 8; i++) {
            join(new Chained(chain(i / 2, 1_500, 1_500), true));
        }
        members.forEach(member -> member.sent.clear());
        members.forEach(member -> member.announce("new"));
        time.advance(SEVERAL_EXCHANGES);
        assertThat(members).allSatisfy(member -> {
            assertThat(member.node.members())
                    .hasSize(8)
                    .allMatch(node -> node.meta().equals(Say.text("new")));
            assertThat(member.fetched).doesNotHaveDuplicates().hasSizeLessThan(4);
            assertThat(member.proofsSent()).isNotEmpty().allMatch(proof -> proof.length() == 17 + 64);
            assertThat(member.metrics.rejected).isEmpty();
        });
        assertThat(members.get(7).fetched).isNotEmpty();
    }

    @Test
    void joinEndsWhenAllMembersAreKnownAndNobodyHasToConnectToTheNewNode() {
        for (int i = 0; i < 4; i++) {
            join(new Chained(chain(i, 1_500), true));
        }
        Member seed = members.get(0);
        Member last = new Member(new Chained(chain(9, 1_500), true));
        List<Integer> known = new ArrayList<>();
        last.run(() -> last.node.join(List.of(seed.host), result -> known.add(last.node.aliveCount())));
        time.advance(A_MOMENT);
        assertThat(known).containsExactly(5);
        assertThat(seed.fetched).isEmpty();
        assertThat(last.sent).filteredOn(ProofsTest::isRequestForChains).hasSize(1);
    }

    @Test
    void chainIsFetchedFromAnotherNodeIfTheFirstDoesNotAnswer() {
        exchangeInterval = Duration.ZERO;
        Member seed = join(new Chained(chain(0, 1_500), true));
        Member cutOff = join(new Chained(chain(1, 1_500), true));
        Member third = join(new Chained(chain(2, 1_500), true));
        Member last = new Member(new Chained(chain(3, 1_500), true));
        net.blockStreams(cutOff.transport.localAddress(), last.transport.localAddress());
        net.blockStreams(cutOff.transport.localAddress(), seed.transport.localAddress());
        net.blockPacketsOneWay(third.transport.localAddress(), cutOff.transport.localAddress());
        last.run(() -> last.node.join(List.of(seed.host), result -> {}));
        time.advance(Downloads.TIMEOUT);
        assertThat(cutOff.node.node(last.name)).isNotNull();
        assertThat(cutOff.sent).filteredOn(ProofsTest::isRequestForChains).hasSizeGreaterThan(1);
    }

    @Test
    void memberWhoseChainCouldNotBeFetchedArrivesWithTheNextExchange() {
        Member seed = join(new Chained(chain(0, 1_500), true));
        Member cutOff = join(new Chained(chain(1, 1_500), true));
        Member last = new Member(new Chained(chain(2, 1_500), true));
        net.blockStreams(cutOff.transport.localAddress(), last.transport.localAddress());
        net.blockStreams(cutOff.transport.localAddress(), seed.transport.localAddress());
        last.run(() -> last.node.join(List.of(seed.host), result -> {}));
        time.advance(Downloads.TIMEOUT.plus(A_MOMENT));
        assertThat(cutOff.node.node(last.name)).isNull();
        assertThat(log.messages()).anyMatch(line -> line.contains("no node has sent its certificate"));
        net.heal();
        time.advance(SEVERAL_EXCHANGES);
        assertThat(members).allMatch(member -> member.node.aliveCount() == 3);
    }

    @Test
    void renewedChainReachesAllMembers() {
        Chained renewing = new Chained(chain(0, 1_500), true);
        join(renewing);
        join(new Chained(chain(1, 1_500), true));
        renewing.chain = chain(2, 1_500, 900);
        time.advance(SEVERAL_EXCHANGES);
        assertThat(members.get(1).node.node("n0").incarnation()).isEqualTo(2);
        assertThat(renewing.room)
                .as("room for the signature of the next renewal")
                .isBetween(512, 1_200);
    }

    /** Otherwise the others would pass its old proof on, even after that has expired. */
    @Test
    void nodeThatRestartsWithAnotherChainAnnouncesItselfAgain() {
        Member seed = join(new Chained(chain(0, 1_500), true));
        Member before = join(new Chained(chain(1, 1_500), true));
        net.kill(before.transport.localAddress());
        members.remove(before);
        join(new Chained(chain(2, 1_500), true));
        assertThat(seed.node.node("n1").incarnation()).isEqualTo(2);
    }

    @Test
    void nodesWithoutFingerprintsOnlyGetProofsThatTheyCanRead() {
        join(new Chained(chain(0, 500), true));
        join(new Chained(chain(1, 500), false));
        time.advance(SEVERAL_EXCHANGES);
        Member old = join(new FakeIdentities(chain(2, 500), true));
        join(new Chained(chain(3, 500), true), old);
        join(new FakeIdentities(chain(4, 500), true), members.get(1));
        members.forEach(member -> member.announce("new"));
        time.advance(A_MOMENT);
        assertThat(members)
                .allSatisfy(member -> assertThat(member.node.members())
                        .hasSize(5)
                        .allMatch(node -> node.meta().equals(Say.text("new"))));
        time.advance(SEVERAL_EXCHANGES);
        assertThat(members)
                .allSatisfy(member -> assertThat(member.metrics.rejected).isEmpty());
        assertThat(log.messagesOf("Proofs")).isEmpty();
    }

    @Test
    void gossipReturnsToFingerprintsWhenTheLastNodeWithoutThemHasLeft() {
        Member first = join(new Chained(chain(0, 500), true));
        join(new Chained(chain(1, 500), true));
        Member old = join(new FakeIdentities(chain(2, 500), true));
        old.run(() -> old.node.leave(A_MOMENT, () -> old.node.shutdown(() -> {})));
        time.advance(SEVERAL_EXCHANGES);
        first.sent.clear();
        first.announce("new");
        time.advance(A_MOMENT);
        assertThat(first.proofsSent()).isNotEmpty().allMatch(proof -> proof.length() == 17 + 64);
    }

    @Test
    void chainWithAnIntermediateIsFoundBehindANodeWithoutFingerprints() {
        Member old = join(new FakeIdentities(chain(0, 500), true));
        join(new Chained(chain(1, 900, 900), true), old);
        Member last = join(new Chained(chain(2, 500), true), old);
        assertThat(last.fetched).containsExactly(Pages.fingerprintOf(chain(1, 900, 900)));
        assertThat(members).allMatch(member -> member.node.aliveCount() == 3);
        assertThat(log.messagesOf("Proofs"))
                .singleElement()
                .asString()
                .contains("'n0' runs an earlier release", "from an intermediate authority");
    }

    @Test
    void nodeWarnsIfItsProofIsTooLongForAnEarlierRelease() {
        join(new FakeIdentities(chain(0, 500), false));
        Member upgraded = join(new Chained(chain(1, 1_000), true));
        assertThat(log.messagesOf("Proofs")).isEmpty();
        upgraded.announce("x".repeat(500));
        time.advance(A_MOMENT);
        assertThat(log.messagesOf("Proofs"))
                .singleElement()
                .asString()
                .contains("its certificate and its tags do not fit");
        assertThat(members.get(0).node.node("n1").meta().length()).isEqualTo(500);
    }

    @Test
    void codecThatDropsChainsGetsWholeProofs() {
        codecCarriesChains = false;
        for (int i = 0; i < 3; i++) {
            join(new Chained(chain(i, 400, 400), true));
        }
        assertThat(members).allSatisfy(member -> {
            assertThat(member.node.aliveCount()).isEqualTo(3);
            assertThat(member.metrics.rejected).isEmpty();
        });
    }

    private static boolean isRequestForChains(Message message) {
        return message instanceof PushPull request && !request.wanted().isEmpty();
    }

    private Member join(Identities identities) {
        return members.isEmpty() ? new Member(identities) : join(identities, members.get(0));
    }

    private Member join(Identities identities, Member seed) {
        Member member = new Member(identities);
        member.run(() -> member.node.join(List.of(seed.host), result -> {}));
        time.advance(A_MOMENT.multipliedBy(2));
        return member;
    }

    /** A started node, and what it sends. */
    private final class Member implements MessageCodec {

        final String name = "n" + members.size();
        final String host = "10.0.0." + (members.size() + 1);
        final VirtualTransport transport = net.bind(host, 7946);
        final RecordedApplication application = new RecordedApplication(transport.eventLoop());
        final RecordedMetrics metrics = new RecordedMetrics();
        final List<Message> sent = new ArrayList<>();
        final List<Bytes> fetched = new ArrayList<>();
        final MemberlistNode node;
        private final MessageCodec codec = new MsgpackCodec(WireLimits.DEFAULTS);

        Member(Identities identities) {
            int seed = members.size();
            node = new MemberlistNode(
                    MemberlistConfig.lan(name)
                            .pushPullInterval(exchangeInterval)
                            .framing(
                                    MemberlistConfig.lan(name).build().framing().withCodec(limits -> this))
                            .build(),
                    new Environment(
                            transport.eventLoop(),
                            transport,
                            net.resolver(),
                            new SplittableRandom(seed),
                            new SplittableRandom(-seed),
                            new DirectDispatcher(),
                            OwnAddress.FIXED,
                            identities),
                    application.delegate(),
                    metrics);
            run(node::start);
            sent.clear();
            fetched.clear();
            members.add(this);
        }

        void run(Runnable step) {
            transport.eventLoop().run(step);
        }

        void announce(String meta) {
            application.meta = Say.text(meta);
            run(() -> node.updateMeta(A_MOMENT, () -> {}));
        }

        /** Without the blank ones that only measure the room in a packet. */
        List<Bytes> proofsSent() {
            List<Bytes> proofs = new ArrayList<>();
            for (Message message : sent) {
                if (message instanceof Alive alive && alive.incarnation() != Message.MAX_UINT32) {
                    proofs.add(alive.proof());
                } else if (message instanceof PushPull state) {
                    state.nodes().forEach(one -> proofs.add(one.proof()));
                }
            }
            return proofs;
        }

        @Override
        public void encodePacket(Message message, WireOutput out) {
            sent.add(message);
            codec.encodePacket(message, out);
        }

        @Override
        public Message decodePacket(ByteBuffer in) throws WireException {
            return codec.decodePacket(in);
        }

        @Override
        public void encodeStream(Message message, WireOutput out) {
            sent.add(message);
            if (message instanceof PushPull state) {
                for (ByteBuffer in = state.wanted().asBuffer(); in.hasRemaining(); ) {
                    fetched.add(Downloads.take(in, Pages.FINGERPRINT_BYTES));
                }
                if (!codecCarriesChains) {
                    codec.encodeStream(new PushPull(state.join(), state.nodes(), state.userState(), 0), out);
                    return;
                }
            }
            codec.encodeStream(message, out);
        }

        @Override
        public StreamDecoder newStreamDecoder() {
            return codec.newStreamDecoder();
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
