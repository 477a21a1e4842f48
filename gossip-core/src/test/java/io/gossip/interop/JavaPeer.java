package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.CompositeDelegate;
import io.gossip.memberlist.EventDelegate;
import io.gossip.memberlist.JoinResult;
import io.gossip.memberlist.Memberlist;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.NodeDelegate;
import io.gossip.memberlist.PingDelegate;
import io.gossip.transport.Transport;
import io.gossip.transport.netty.NettyTransport;
import io.gossip.transport.netty.NettyTransportConfig;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.NodeState;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A node of the engine under test, on real sockets. */
final class JavaPeer implements Peer {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final String name;
    private final String address;
    private final Dialect dialect;
    private final JavaHost host;
    private final Memberlist memberlist;
    private final Map<String, NodeState> gone = new ConcurrentHashMap<>();
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final AtomicInteger suspicions = new AtomicInteger();
    private final AtomicInteger acks = new AtomicInteger();
    private int messagesSent;

    private JavaPeer(String name, String address, Setting setting, Pace pace, Dialect dialect) {
        this.name = name;
        this.address = address;
        this.dialect = dialect;
        this.host = new JavaHost(name, address, setting.labelTakenOff());
        MemberlistConfig config = pace.settings(name)
                .framing(setting.framing())
                .protocolVersion(setting.protocol())
                .delegateVersions(dialect.versions())
                .build();
        CompositeDelegate delegate = CompositeDelegate.none()
                .withNode(new Application())
                .withEvents(new Ears())
                .withPing(new AckCounter());
        this.memberlist = await(Memberlist.start(config, host.environment, delegate, new SuspicionCounter()));
    }

    static JavaPeer start(String name, String address, Setting setting, Pace pace, Dialect dialect) {
        return new JavaPeer(name, address, setting, pace, dialect);
    }

    /** From now on datagrams to and from this node are lost, or no longer. */
    void silence(boolean silent) {
        host.transport.loseDatagrams(other -> silent);
    }

    /** From now on its datagrams leave from another port than the one it announces, as those of a container do. */
    void moveBehindNat() {
        InetSocketAddress anyPort =
                new InetSocketAddress(JavaHost.socketAddress(address).getAddress(), 0);
        Transport outside = NettyTransport.bind(host.loop, anyPort, NettyTransportConfig.defaults());
        await(CompletableFuture.runAsync(() -> host.transport.translatePort(outside), host.loop::execute));
    }

    /** How often it has come to suspect anybody, by its own probe or by hearsay. */
    int suspicions() {
        return suspicions.get();
    }

    /** How many of its probes were answered at once, over UDP. */
    int acks() {
        return acks.get();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public void join(String other) {
        assertThat(await(memberlist.join(List.of(other)))).isEqualTo(new JoinResult(1, List.of()));
    }

    @Override
    public void setMeta(String meta) {
        await(memberlist.updateMeta(dialect.meta(meta), TIMEOUT));
    }

    @Override
    public void send(Peer to, String text) {
        await(memberlist.sendBestEffort(addressOf(to), dialect.message(text, ++messagesSent)));
    }

    @Override
    public void sendReliably(Peer to, String text) {
        await(memberlist.sendReliable(addressOf(to), dialect.message(text, ++messagesSent)));
    }

    @Override
    public void ping(Peer to) {
        assertThat(await(memberlist.ping(to.name(), addressOf(to)))).isPositive();
    }

    @Override
    public void leave() {
        for (Bytes farewell : dialect.farewell(name)) {
            memberlist.members().stream()
                    .filter(member -> !member.name().equals(name))
                    .forEach(member -> await(memberlist.sendReliable(member.address(), farewell)));
        }
        await(memberlist.leave(TIMEOUT));
    }

    /** Closes the sockets without a word, which is all that others notice when a process is killed. */
    @Override
    public void kill() {
        memberlist.close();
        host.close();
    }

    @Override
    public boolean sees(Peer other, String meta) {
        return memberlist
                .member(other.name())
                .filter(seen -> seen.meta().equals(dialect.meta(meta)))
                .filter(seen -> seen.address().toString().equals(other.address()))
                .isPresent();
    }

    /** What holds the text is the message, whatever the dialect has put around it. */
    @Override
    public boolean heard(String text) {
        return messages.stream().anyMatch(message -> message.contains(text));
    }

    @Override
    public boolean reachedOverTcp(Peer other) {
        return host.transport.answersToStreams() > 0;
    }

    @Override
    public boolean sawLeaving(Peer other) {
        return gone.get(other.name()) == NodeState.LEFT;
    }

    @Override
    public boolean sawFailing(Peer other) {
        return gone.get(other.name()) == NodeState.DEAD;
    }

    @Override
    public void assertContent() {
        assertThat(memberlist.rejectedInputs()).as("rejected by %s", name).isZero();
    }

    @Override
    public List<String> log() {
        return Stream.concat(memberlist.members().stream().map(Node::toString), messages.stream())
                .toList();
    }

    private Address addressOf(Peer other) {
        return Address.of(JavaHost.socketAddress(other.address()));
    }

    private static <T> T await(CompletableFuture<T> outcome) {
        return outcome.orTimeout(TIMEOUT.toSeconds() * 2, TimeUnit.SECONDS).join();
    }

    private final class Application implements NodeDelegate {
        @Override
        public Bytes meta() {
            return dialect.meta(name);
        }

        @Override
        public void messageReceived(Bytes payload) {
            messages.add(new String(payload.toArray(), StandardCharsets.UTF_8));
        }
    }

    private final class Ears implements EventDelegate {
        @Override
        public void left(Node node) {
            gone.put(node.name(), node.state());
        }
    }

    private final class AckCounter implements PingDelegate {
        @Override
        public void completed(Node node, Duration roundTrip, Bytes payload) {
            acks.incrementAndGet();
        }
    }

    private final class SuspicionCounter implements MemberlistMetrics {
        @Override
        public void suspected() {
            suspicions.incrementAndGet();
        }
    }
}
