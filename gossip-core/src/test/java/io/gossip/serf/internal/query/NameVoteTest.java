package io.gossip.serf.internal.query;

import static io.gossip.serf.Vectors.hex;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.serf.internal.member.LifecycleRig;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.wire.Bytes;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Vectors: protocol reference, section 3.10. */
class NameVoteTest {

    private static final String OF_GO = "068ba441646472a40a000001ab44656c656761746543757205ab44656c65676174654d617805ab"
            + "44656c65676174654d696e02a44e616d65a26e31a4506f7274cd1f0aab50726f746f636f6c43757202ab50726f746f636f6c4d617805"
            + "ab50726f746f636f6c4d696e01a6537461747573%sa45461677381a4726f6c65a3776562";

    @ParameterizedTest
    @ValueSource(strings = {"01", "02"})
    void readsTheAddressOfALiveMemberFromAGoNode(String status) {
        assertThat(NameVote.decode(hex(OF_GO.formatted(status)))).hasToString("10.0.0.1:7946");
    }

    @ParameterizedTest
    @ValueSource(strings = {"03", "04", "00"})
    void membersThatAreGoneAreNoVotes(String status) {
        assertThat(NameVote.decode(hex(OF_GO.formatted(status)))).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"06c0", "", "06", "0784", "0681a441646472", "0682a441646472a10aa653746174757301"})
    void unknownNamesAndMalformedAnswersAreNoVotes(String payload) {
        assertThat(NameVote.decode(hex(payload))).isNull();
    }

    @Test
    void describesAMemberInFieldsThatGoReads() {
        Bytes vote = NameVote.encode(new MemberRow(LifecycleRig.node("n1", 1, Map.of()), Map.of()));
        assertThat(hex(vote)).isEqualTo("0684a441646472a40a000001a44e616d65a26e31a4506f7274cd1f0aa653746174757301");
        assertThat(NameVote.decode(vote)).hasToString("10.0.0.1:7946");
        assertThat(hex(NameVote.encode(null))).isEqualTo("06c0");
    }
}
