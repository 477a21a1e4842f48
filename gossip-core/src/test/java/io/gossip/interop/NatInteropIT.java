package io.gossip.interop;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes whose packets come from another port than the one they announce, as those of containers with published ports. */
@Tag("slow")
class NatInteropIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int ENOUGH = 5;

    private final Loopback addresses = Loopback.manyPorts();
    private final List<Peer> running = new ArrayList<>();

    @AfterEach
    void killAll() {
        running.forEach(Peer::kill);
    }

    @Test
    void javaNodesAcceptAcksFromAnotherPort() {
        JavaPeer first = java("java-1");
        JavaPeer second = java("java-2");
        second.join(first.address());
        first.moveBehindNat();
        second.moveBehindNat();
        assertAcksArrive(List.of(first, second));
    }

    @Test
    void aGoNodeAndAJavaNodeUnderstandEachOther() {
        assumeTrue(GoPeer.build(), "there is no go command");
        JavaPeer java = java("java");
        java.moveBehindNat();
        GoMemberlist go = GoMemberlist.start("go", addresses.next(), Setting.LABEL_AND_ENCRYPTION, Pace.QUICK);
        running.add(go);
        go.join(java.address());
        assertAcksArrive(List.of(java));
        go.ping(java);
    }

    private void assertAcksArrive(List<JavaPeer> nodes) {
        await().atMost(TIMEOUT)
                .until(() -> running.stream()
                        .allMatch(one -> running.stream().allMatch(other -> one.sees(other, other.name()))));
        for (JavaPeer node : nodes) {
            int before = node.acks();
            await().atMost(TIMEOUT).until(() -> node.acks() >= before + ENOUGH);
            node.assertContent();
        }
    }

    private JavaPeer java(String name) {
        JavaPeer peer = JavaPeer.start(name, addresses.next(), Setting.LABEL_AND_ENCRYPTION, Pace.QUICK, Dialect.PLAIN);
        running.add(peer);
        return peer;
    }
}
