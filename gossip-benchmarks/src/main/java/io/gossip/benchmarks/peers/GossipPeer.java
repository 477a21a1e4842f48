package io.gossip.benchmarks.peers;

import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.runtime.netty.NettyEventLoops;
import io.gossip.serf.Member;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.SerfEvent;
import io.gossip.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** This engine with serf, and with the settings it comes with. */
final class GossipPeer implements Peer {

    /** An application that sends faster than the cluster can take waits for its earlier events. */
    private static final int MAX_UNSENT = 4_000;

    private final ExecutorService events = Executors.newSingleThreadExecutor();
    private final boolean coldStart;
    private @Nullable NettyEventLoops loops;

    /** The nodes share their threads, as Go's do. The node of a cold start makes its own, as by default. */
    GossipPeer(boolean coldStart) {
        this.coldStart = coldStart;
    }

    /** Created with the first node, so that they count as its memory. */
    private synchronized NettyEventLoops loops() {
        if (loops == null) {
            loops = new NettyEventLoops("gossip", Runtime.getRuntime().availableProcessors());
        }
        return loops;
    }

    @Override
    public String name() {
        return "gossip";
    }

    @Override
    public String version() {
        String version = Gossip.class.getPackage().getImplementationVersion();
        return version == null ? "snapshot" : version;
    }

    @Override
    public Node start(int port, int seed, View view) {
        GossipBuilder builder = Gossip.builder()
                .name("p" + port)
                .bind("127.0.0.1", port)
                .seeds(seed == 0 ? List.of() : List.of("127.0.0.1:" + seed))
                .eventExecutor(events)
                .onEvent(event -> report(event, view));
        GossipNode node = (coldStart ? builder : builder.eventLoops(loops())).start();
        node.serf().onEvent(event -> view.saw(event.text()));
        Semaphore unsent = new Semaphore(MAX_UNSENT);
        return new Node() {
            @Override
            public void update(String value) {
                node.serf().setTags(Map.of("v", value)).join();
            }

            @Override
            public void broadcast(String message) {
                unsent.acquireUninterruptibly();
                CompletableFuture<Void> unused = node.serf()
                        .sendEvent("message", Bytes.of(message.getBytes(StandardCharsets.UTF_8)))
                        .whenComplete((sent, failure) -> unsent.release());
            }

            @Override
            public void reportAvoided() {
                node.serf()
                        .onMembersChanged(() -> view.avoids(avoided(node.serf().members())));
            }

            @Override
            public void leave() {
                node.close();
            }

            @Override
            public void stop() {
                node.shutdown();
            }
        };
    }

    private static Set<Integer> avoided(List<Member> members) {
        return members.stream()
                .filter(member -> member.status() != MemberStatus.ALIVE || member.suspected())
                .map(member -> member.address().port())
                .collect(Collectors.toSet());
    }

    private static void sawTags(Member member, View view) {
        String value = member.tags().get("v");
        if (value != null) {
            view.saw(value);
        }
    }

    private static void report(SerfEvent event, View view) {
        if (event instanceof MemberEvent change) {
            int port = change.member().address().port();
            switch (change.type()) {
                case JOIN -> {
                    view.up(port);
                    sawTags(change.member(), view);
                }
                case UPDATE -> sawTags(change.member(), view);
                case FAILED -> view.down(port, true);
                case LEAVE, REAP -> view.down(port, false);
            }
        }
    }
}
