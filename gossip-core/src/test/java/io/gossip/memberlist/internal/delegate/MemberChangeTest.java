package io.gossip.memberlist.internal.delegate;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Node;
import io.gossip.memberlist.Say;
import io.gossip.memberlist.internal.delegate.MemberChange.Kind;
import io.gossip.wire.Bytes;
import io.gossip.wire.NodeState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MemberChangeTest {

    private final MemberChange.Sums sums = new MemberChange.Sums();

    @ParameterizedTest
    @EnumSource
    void singleChangeIsReportedUnchanged(Kind kind) {
        MemberChange change = new MemberChange(kind, node(1));
        assertThat(sums.add(kind == Kind.JOINED ? null : Kind.JOINED, null, change))
                .isEqualTo(change);
    }

    @ParameterizedTest
    @CsvSource({
        "JOINED, UPDATED, JOINED",
        "JOINED, REANNOUNCED, JOINED",
        "JOINED, SUSPECTED, JOINED",
        "UPDATED, UPDATED, UPDATED",
        "UPDATED, REANNOUNCED, UPDATED",
        "UPDATED, SUSPECTED, UPDATED",
        "UPDATED, LEFT, LEFT",
        "REANNOUNCED, UPDATED, UPDATED",
        "REANNOUNCED, SUSPECTED, SUSPECTED",
        "SUSPECTED, REANNOUNCED, REANNOUNCED",
        "SUSPECTED, LEFT, LEFT",
        "LEFT, JOINED, UPDATED"
    })
    void twoChangesMergeIntoOneWithTheLatestState(Kind first, Kind second, Kind both) {
        Kind known = first == Kind.JOINED ? null : Kind.JOINED;
        assertThat(sums.add(known, new MemberChange(first, node(1)), new MemberChange(second, node(2))))
                .isEqualTo(new MemberChange(both, node(2)));
    }

    @Test
    void memberThatCameAndWentIsNotReported() {
        assertThat(sums.add(null, new MemberChange(Kind.JOINED, node(1)), new MemberChange(Kind.LEFT, node(2))))
                .isNull();
    }

    private static Node node(long incarnation) {
        return new Node("b", Say.addressOf("b"), Bytes.EMPTY, Say.VERSIONS, incarnation, NodeState.ALIVE);
    }
}
