package io.gossip.memberlist.internal.proof;

import static io.gossip.memberlist.internal.proof.FakeIdentities.chain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.internal.ChainedProofs;
import io.gossip.memberlist.Peer;
import io.gossip.memberlist.Rig;
import io.gossip.memberlist.Say;
import io.gossip.memberlist.internal.content.ContentServer;
import io.gossip.memberlist.internal.content.Downloads;
import io.gossip.memberlist.internal.content.Pages;
import io.gossip.memberlist.internal.proof.FakeIdentities.Chained;
import io.gossip.memberlist.internal.table.MessageValidator;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.NodeState;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limits for chains of certificates, whatever other nodes send (protocol reference, section 12.6). */
class CertificateChainsTest {

    private final Rig rig = new Rig();
    private final CertificateChains chains =
            new CertificateChains(rig.config, rig.loop, rig.table, () -> rig.streamClient);
    private final MessageValidator validator = new MessageValidator(rig.config.admission(), rig.table, rig.badInput);
    private final Chained identities = new Chained(chain(0, 400, 400), true);
    private final Proofs proofs =
            new Proofs(rig.config, identities, rig.codec, rig.table, chains, rig.sender, validator, rig.warnings);

    @Test
    void chainsOfMembersAreKeptAndOthersForgotten() {
        rig.peer("b");
        rig.entry("b").proof(proofs.keep(rig.entry("b"), identities.prove(Say.alive("b", 1))));
        List<Bytes> others = IntStream.rangeClosed(1, 3 * CertificateChains.MAX_SPARE)
                .mapToObj(i -> chain(i, 40))
                .toList();
        others.forEach(chain -> chains.received(list(chain), 1));
        assertThat(chains.get(Pages.fingerprintOf(identities.chain))).isEqualTo(identities.chain);
        assertThat(others)
                .filteredOn(chain -> !chains.get(Pages.fingerprintOf(chain)).isEmpty())
                .hasSizeBetween(CertificateChains.MAX_SPARE / 2, CertificateChains.MAX_SPARE + 1);
    }

    @Test
    void requestsAreLimitedInNumberAndSize() {
        Peer silent = rig.peer("b").hangsOnStreams();
        for (int i = 0; i < 2_000; i++) {
            chains.want(Pages.fingerprintOf(chain(i, 40)), List.of(addressOf("b")));
            if (i >= 1_000) {
                chains.fetch();
            }
        }
        rig.time.advance(Duration.ofSeconds(5));
        assertThat(silent.requests)
                .hasSize(Downloads.MAX_REQUESTS)
                .allMatch(request -> ((PushPull) request).wanted().length() <= PushPull.MAX_WANTED_BYTES);
    }

    @Test
    void anotherChainThanTheWantedOneDoesNotEndTheSearch() {
        rig.peer("b").answersStreams(request -> Downloads.message(Bytes.EMPTY, list(chain(1, 400, 400))));
        rig.peer("c").answersStreams(request -> Downloads.message(Bytes.EMPTY, list(identities.chain)));
        Bytes fingerprint = Pages.fingerprintOf(identities.chain);
        List<Bytes> found = new ArrayList<>();
        chains.want(fingerprint, List.of(addressOf("b"), addressOf("c")));
        chains.await(fingerprint, found::add);
        chains.fetch();
        rig.time.advance(Duration.ofSeconds(2));
        assertThat(found).containsExactly(identities.chain);
    }

    @Test
    void announcementsWaitInLimitedNumberAndForALimitedTime() {
        Alive announced = Say.alive("b", 1);
        Alive message = announced.with(proofs.inForm(identities.prove(announced), false));
        List<List<Alive>> results = new ArrayList<>();
        proofs.heard(message, addressOf("b"));
        for (int i = 0; i < Proofs.MAX_WAITING + 5; i++) {
            proofs.keepGenuine(List.of(message), results::add);
        }
        assertThat(results).hasSize(5);
        rig.time.advance(Downloads.TIMEOUT);
        assertThat(results).hasSize(Proofs.MAX_WAITING + 5).allMatch(List::isEmpty);
        assertThat(rig.metrics.rejected).hasSize(Proofs.MAX_WAITING + 5);
    }

    @Test
    void onlyALimitedNumberOfChainsIsSearchedFor() {
        List<Bytes> ended = new ArrayList<>();
        for (int i = 0; i <= Downloads.MAX_MISSING; i++) {
            Bytes fingerprint = Pages.fingerprintOf(chain(i, 40));
            chains.want(fingerprint, List.of());
            chains.await(fingerprint, ended::add);
        }
        assertThat(ended).containsExactly(Bytes.EMPTY);
    }

    @Test
    void tooLongChainsAndListsAreRejected() {
        assertThat(chains.received(list(chain(1, ChainedProofs.MAX_CHAIN_BYTES)), 1))
                .hasSize(1);
        assertThat(chains.received(list(chain(1, ChainedProofs.MAX_CHAIN_BYTES + 1)), 1))
                .isEmpty();
        assertThat(chains.received(list(chain(1, 40), chain(2, 40)), 1)).hasSize(1);
        for (PushPull tooLong : List.of(
                Downloads.message(Bytes.of(new byte[PushPull.MAX_WANTED_BYTES + 1]), Bytes.EMPTY),
                Downloads.message(Bytes.EMPTY, Bytes.of(new byte[PushPull.MAX_CHAINS_BYTES + 1])))) {
            WireOutput out = new WireOutput(0);
            rig.codec.encodeStream(tooLong, out);
            assertThatThrownBy(() -> rig.codec.newStreamDecoder().decode(out.view()))
                    .isInstanceOf(WireException.class)
                    .hasMessageContaining("are allowed");
        }
    }

    @Test
    void noMutatedProofIsAcceptedOrCausesAnException() {
        SplittableRandom random = new SplittableRandom(2);
        Alive announced = Say.alive("b", 1);
        Bytes full = identities.prove(announced);
        chains.keep(Pages.fingerprintOf(identities.chain), identities.chain);
        List<Bytes> forms = List.of(full, proofs.inForm(full, true), proofs.inForm(full, false));
        List<Alive> genuine = new ArrayList<>();
        proofs.keepGenuine(forms.stream().map(announced::with).toList(), genuine::addAll);
        assertThat(genuine).hasSize(3).containsOnly(announced.with(full));
        genuine.clear();
        rig.peer("c");
        for (int i = 0; i < 20_000; i++) {
            Bytes proof = mutated(forms.get(i % 3), random);
            proofs.keepGenuine(List.of(Say.alive("b", 2).with(proof)), genuine::addAll);
            rig.entry("c").proof(proofs.keep(rig.entry("c"), proof));
            assertThat(proofs.inForm(rig.entry("c").proof(), random.nextBoolean())
                            .length())
                    .isLessThanOrEqualTo(Alive.MAX_PROOF_BYTES);
        }
        assertThat(genuine).isEmpty();
    }

    @Test
    void noMutatedPushPullCausesMoreThanARejection() {
        SplittableRandom random = new SplittableRandom(3);
        Bytes proof = proofs.inForm(identities.prove(Say.alive("b", 1)), false);
        WireOutput out = new WireOutput(0);
        rig.codec.encodeStream(
                new PushPull(
                        false,
                        List.of(new Message.PushPullNode(
                                "b", Say.addressOf("b"), Bytes.EMPTY, 1, NodeState.ALIVE, Say.VERSIONS, proof)),
                        Bytes.EMPTY,
                        0,
                        List.of(),
                        Pages.fingerprintOf(chain(1, 40)),
                        list(chain(1, 40), chain(2, 40, 40))),
                out);
        int understood = 0;
        int rejected = 0;
        for (int i = 0; i < 20_000; i++) {
            try {
                ByteBuffer bytes = mutated(out.toBytes(), random).asBuffer();
                if (rig.codec.newStreamDecoder().decode(bytes) instanceof PushPull theirs) {
                    proofs.heard(theirs, null);
                    chains.received(
                            new ContentServer(chains::get, page -> Bytes.EMPTY)
                                    .answer(theirs)
                                    .chains(),
                            Downloads.MAX_PER_REQUEST);
                    chains.received(theirs.chains(), Downloads.MAX_PER_REQUEST);
                    understood++;
                }
            } catch (WireException e) {
                rejected++;
            }
        }
        assertThat(understood).isGreaterThan(2_000);
        assertThat(rejected).isGreaterThan(200);
    }

    /** Cut or extended, or with a few other bytes, often among the lengths at the start. */
    private static Bytes mutated(Bytes original, SplittableRandom random) {
        byte[] bytes = original.toArray();
        if (random.nextInt(4) == 0) {
            return Bytes.of(Arrays.copyOf(bytes, random.nextInt(bytes.length + 20)));
        }
        for (int i = random.nextInt(3); i >= 0; i--) {
            bytes[random.nextInt(random.nextBoolean() ? 16 : bytes.length)] = (byte) random.nextInt(256);
        }
        return Bytes.of(bytes);
    }

    private static Bytes list(Bytes... each) {
        WireOutput out = new WireOutput(0);
        for (Bytes chain : each) {
            out.putShort(chain.length());
            out.put(chain);
        }
        return out.toBytes();
    }

    private static InetSocketAddress addressOf(String node) {
        return Say.addressOf(node).socketAddress();
    }
}
