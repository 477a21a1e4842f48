package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.internal.address.NodeName;
import io.gossip.interop.Loopback;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.NameConflict;
import io.gossip.wire.Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node whose generated name another node has been given explicitly. */
class NameConflictIT {

    private final List<GossipNode> open = new ArrayList<>();

    @AfterEach
    void closeAll() {
        open.forEach(GossipNode::shutdown);
    }

    private GossipNode start(GossipBuilder builder) {
        GossipNode node = builder.profile(Profile.LOCAL).start();
        open.add(node);
        return node;
    }

    @Test
    @Tag("slow")
    void joinsAgainUnderANewName() {
        int port = Loopback.freePort();
        String generated = NodeName.of(Address.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        GossipNode member = start(Gossip.builder().name("member").bind("127.0.0.1", 0));
        String seed = member.advertisedAddress().toString();
        GossipNode holder =
                start(Gossip.builder().name(generated).bind("127.0.0.1", 0).seeds(seed));
        await().until(() -> member.serf().members().size() == 2);

        GossipNode node = start(Gossip.builder().bind("127.0.0.1", port).tag("zone", "a"));
        List<NameConflict> conflicts = new CopyOnWriteArrayList<>();
        node.serf().onNameConflict(conflicts::add);
        assertThat(node.serf().self().name()).isEqualTo(generated);
        node.serf().join(List.of(seed));

        await().atMost(Duration.ofSeconds(20))
                .until(() -> member.serf().members().size() == 3);
        assertThat(conflicts).containsExactly(new NameConflict(generated, holder.advertisedAddress()));
        Member renamed = node.serf().self();
        assertThat(renamed.name()).startsWith(generated + "-");
        assertThat(renamed.address().port()).isEqualTo(port);
        assertThat(renamed.tags()).isEqualTo(Map.of("zone", "a"));
        assertThat(node.serf().nameConflict()).isEmpty();
        assertThat(member.serf().member(renamed.name())).map(Member::address).contains(renamed.address());
        assertThat(member.serf().member(generated))
                .get()
                .matches(kept ->
                        kept.status() == MemberStatus.ALIVE && kept.address().equals(holder.advertisedAddress()));
        await().until(() -> node.serf().members().size() == 3);
    }
}
