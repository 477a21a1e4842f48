package io.gossip.memberlist.internal.watch;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.internal.Capability;
import io.gossip.internal.ProcessWatch;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.MemberlistNode;
import io.gossip.memberlist.RecordedApplication;
import io.gossip.memberlist.Say;
import io.gossip.memberlist.internal.NodeParts;
import io.gossip.memberlist.internal.delegate.DelegateCalls;
import io.gossip.runtime.Subscription;
import io.gossip.virtual.DirectDispatcher;
import io.gossip.virtual.LinkRule;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Alive;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A thousand callers behind one address watch one member, which has the default limits, a small buffer for packets, and
 * needs time for its input. Nodes neither probe nor exchange state.
 */
@Tag("slow")
class ManyCallersTest {

    private static final int CALLERS = 1_000;

    /** The callers know fewer members than there are, which saves time here and makes the rush worse. */
    private static final int KNOWN = 300;

    private static final Duration HANDSHAKE = ofMillis(2);

    private final VirtualTime time = new VirtualTime();
    private final VirtualNetwork net = new VirtualNetwork(time, new SplittableRandom(1));
    private final VirtualTransport popular = net.bind("10.0.0.1", 7946);
    private final List<ProcessWatch> watches = new ArrayList<>();
    private long busyUntil;

    @ParameterizedTest(name = "with TLS: {0}")
    @ValueSource(booleans = {false, true})
    void noneAvoidsTheMemberIfAllConnectionsBreakButAllNoticeItsEndAtOnce(boolean tls) {
        connectAll(tls);

        breakAllConnections();
        assertThat(time.advanceUntil(() -> watches.stream().anyMatch(watch -> watch.isGone("popular")), ofSeconds(15)))
                .as("avoided")
                .isFalse();
        assertThat(watches).allMatch(watch -> watch.isOpen("popular"));

        popular.close(() -> {});
        time.advance(ofMillis(7));
        assertThat(watches).allMatch(watch -> watch.isGone("popular"));
    }

    private void connectAll(boolean tls) {
        net.setLatency(ofMillis(1));
        net.setJitter(ofMillis(1));
        NodeParts member = start("popular", popular, tls);
        List<Alive> members = new ArrayList<>(List.of(member.table.self().announcement()));
        for (int i = 0; i < KNOWN; i++) {
            Address elsewhere = Address.of(VirtualNetwork.address("10.0.0.3", 1_000 + i));
            members.add(new Alive(1, "member-" + i, elsewhere, Bytes.EMPTY, Say.VERSIONS));
        }
        for (int i = 0; i < CALLERS; i++) {
            VirtualTransport transport = net.bind("10.0.0.2", 1_000 + i);
            NodeParts caller = start("caller-" + i, transport, tls);
            transport.eventLoop().run(() -> {
                caller.membership.introduce(members);
                caller.reachability.stop();
            });
            watches.add(caller.watches);
        }
        watches.forEach(watch -> watch.keep("popular")); // at once, so that their heartbeats come together
        time.advance(ofSeconds(10));
        assertThat(watches).allMatch(watch -> watch.isOpen("popular"));
        popular.inboundStreams(1_024, 256);
        popular.receiveBuffer(256);
        popular.eventLoop().inputCost(30_000);
        if (tls) {
            chargeForHandshakes();
        }
    }

    /** The member sends twice on each secure stream: its greeting and its ack. */
    private void chargeForHandshakes() {
        net.onStream(sent -> {
            if (sent.from().equals(popular.localAddress())) {
                busyUntil = Math.max(busyUntil, time.nanoTime()) + HANDSHAKE.toNanos() / 2;
                popular.eventLoop().pause();
                time.after(Duration.ofNanos(busyUntil - time.nanoTime()), popular.eventLoop()::resume);
            }
        });
    }

    private void breakAllConnections() {
        int[] broken = {0};
        Subscription proxy = net.add(new LinkRule() {
            @Override
            public boolean resetsStream(InetSocketAddress from, InetSocketAddress to) {
                broken[0]++;
                return true;
            }
        });
        assertThat(time.advanceUntil(() -> broken[0] == CALLERS, ofSeconds(30))).isTrue();
        proxy.close();
    }

    private NodeParts start(String name, VirtualTransport transport, boolean tls) {
        if (tls) {
            transport.certify();
        }
        MemberlistConfig config = MemberlistConfig.lan(name)
                .probeInterval(Duration.ZERO)
                .gossipInterval(Duration.ZERO)
                .build();
        SplittableRandom random = new SplittableRandom(name.hashCode());
        RecordedApplication application = new RecordedApplication(transport.eventLoop());
        NodeParts parts = new NodeParts(
                config,
                new Environment(
                        transport.eventLoop(), transport, net.resolver(), random, random, new DirectDispatcher()),
                application::delegate,
                MemberlistNode.NOBODY,
                new DelegateCalls.Inline(application.delegate().events()),
                MemberlistMetrics.NONE);
        transport.eventLoop().run(() -> {
            transport.start(parts);
            parts.own.offer(Capability.HELD_STREAMS);
            parts.own.announce(parts.address, Bytes.EMPTY, () -> {});
        });
        return parts;
    }
}
