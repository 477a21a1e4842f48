package io.gossip.memberlist;

import static io.gossip.memberlist.Say.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Gossip is switched off, so the members hear only what is sent straight to them. */
class ShortcutTest {

    private Rig rig = new Rig(settings -> settings.gossipInterval(Duration.ZERO));

    @Test
    void ownSuspicionsAndRefusalsReachEveryLiveMember() {
        List<Peer> peers = peers(20);
        Suspect refusal = new Suspect(1, "c", "a", true);
        rig.membership.suspect(suspect("b", 1, "a"));
        rig.membership.suspect(refusal);
        rig.advanceMillis(1);
        assertThat(peers.get(0).heard)
                .as("the suspect's address may belong to another cluster")
                .isEmpty();
        assertThat(peers.subList(1, 20))
                .allSatisfy(
                        peer -> assertThat(peer.heard(Suspect.class)).containsExactly(suspect("b", 1, "a"), refusal));
    }

    @Test
    void hearsayIsOnlyGossiped() {
        List<Peer> peers = peers(20);
        rig.membership.suspect(suspect("b", 1, "c"));
        rig.membership.suspect(new Suspect(1, "d", "c", true));
        rig.membership.merge(List.of(Say.known("e", 1, NodeState.DEAD)), () -> {});
        rig.advanceMillis(1);
        assertThat(peers).allMatch(peer -> peer.heard(Suspect.class).isEmpty());
    }

    @Test
    void aRefutationReachesEveryLiveMemberEvenAfterManySuspicions() {
        List<Peer> peers = peers(20);
        peers.subList(0, 10).forEach(peer -> rig.membership.suspect(suspect(peer.name, 1, "a")));
        rig.membership.suspect(suspect("a", 1, "b"));
        rig.advanceMillis(1);
        assertThat(peers.subList(10, 20)).allSatisfy(peer -> {
            assertThat(peer.heard(Suspect.class)).hasSize(4);
            assertThat(peer.heard(Alive.class)).containsExactly(rig.membership.ownAnnouncement());
        });
    }

    @Test
    void membersGetAHundredPacketsASecondIfAllKeepRefuting() {
        Peer member = peers(19).get(0);
        for (int millis = 0; millis < 10_000; millis += 10) {
            rig.membership.suspect(suspect("a", rig.incarnation("a"), "c"));
            rig.advanceMillis(10);
        }
        assertThat(20 * member.heard(Alive.class).size()).isBetween(1000, 1100);
    }

    @Test
    void aSmallClusterOnlyGossips() {
        assertOnlyGossips(peers(15));
    }

    @Test
    void sendsNothingWithAKeyThatMembersMayLack() {
        List<Peer> peers = peers(20);
        new Shortcut(rig.config, rig.loop, rig.table, rig.sender, () -> true).accused(suspect("b", 1, "a"));
        rig.advanceMillis(1);
        assertThat(peers).allMatch(peer -> peer.heard.isEmpty());
    }

    @Test
    void needsEagerGossip() {
        rig = new Rig(settings -> settings.gossipInterval(Duration.ZERO).without(Refinement.EAGER_GOSSIP));
        assertOnlyGossips(peers(20));
    }

    private void assertOnlyGossips(List<Peer> peers) {
        rig.membership.suspect(suspect("b", 1, "a"));
        rig.advanceMillis(1);
        assertThat(peers).allMatch(peer -> peer.heard.isEmpty());
    }

    private List<Peer> peers(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> rig.peer(Character.toString('b' + i)))
                .toList();
    }
}
