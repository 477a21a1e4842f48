package io.gossip.memberlist;

import io.gossip.internal.Internal;
import io.gossip.memberlist.internal.delegate.DelegateInvoker;
import io.gossip.memberlist.internal.join.Joiner;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.runtime.EventLoop;
import io.gossip.transport.Resolver;
import io.gossip.transport.Transport;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.Message.PushPullNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Asks seeds for the members of their cluster without joining it.
 *
 * <p>In a push/pull, a node announces itself by including itself in its list of nodes (protocol reference, section
 * 6.4). This request has an empty list and no application state, and is not a join. The seed answers with everything it
 * knows, and has nothing to merge. This also works with Go nodes.
 */
@Internal
public final class StateQuery {

    private static final int FAILURES_SHOWN = 3;

    private static final PushPull NOTHING = new PushPull(false, List.of(), Bytes.EMPTY, 0);

    private final Predicate<Collection<Node>> enough;
    private final StreamClient streams;
    private final long timeoutNanos;
    private final Map<String, Node> members = new LinkedHashMap<>();
    private final CompletableFuture<List<Node>> answer = new CompletableFuture<>();

    private StateQuery(StreamClient streams, long timeoutNanos, Predicate<Collection<Node>> enough) {
        this.streams = streams;
        this.timeoutNanos = timeoutNanos;
        this.enough = enough;
    }

    /**
     * Asks all seeds in parallel.
     *
     * @param config the seeds, the framing of the cluster's messages and the stream timeout
     * @param loop runs the query
     * @param transport opens the streams; it does not have to be started, and the caller has to close it
     * @param resolver resolves the host names of the seeds
     * @param nonces generates nonces for encryption, as in {@link Environment}
     * @param enough whether the members found so far are sufficient, so that no other seed is waited for; called on the
     *     event loop
     * @return completes with the members, on the event loop, suspects last; fails with an {@link IOException} if no
     *     seed answers
     */
    public static CompletableFuture<List<Node>> ask(
            MemberlistConfig config,
            EventLoop loop,
            Transport transport,
            Resolver resolver,
            RandomGenerator nonces,
            Predicate<Collection<Node>> enough) {
        StreamClient streams = StreamClient.withoutNode(config, loop, transport, nonces);
        StateQuery query = new StateQuery(streams, config.streams().timeout().toNanos(), enough);
        int port = transport.localAddress().getPort();
        List<SeedAddress> seeds = config.rejoin().seeds().stream()
                .map(seed -> SeedAddress.parse(seed, port))
                .toList();
        loop.execute(() -> new Joiner(resolver, query::exchange, port, false)
                .join(seeds, address -> query.answer.isDone(), query::ended));
        return query.answer;
    }

    private void exchange(InetSocketAddress seed, Consumer<@Nullable String> done) {
        streams.exchange(seed, request -> request.accept(NOTHING), timeoutNanos, new StreamClient.Listener() {
            @Override
            public void responded(Message response) {
                if (response instanceof PushPull state) {
                    learn(state);
                    done.accept(null);
                } else {
                    done.accept("the answer is not a push/pull");
                }
            }

            @Override
            public void failed(String why) {
                done.accept(why);
            }
        });
    }

    private void learn(PushPull state) {
        for (PushPullNode node : state.nodes()) {
            if (node.state().isMember()) {
                members.put(node.name(), DelegateInvoker.node(node));
            }
        }
        if (enough.test(members.values())) {
            complete();
        }
    }

    private void ended(JoinResult result) {
        if (result.contacted() > 0) {
            complete();
        } else {
            answer.completeExceptionally(new IOException(describe(result.failures())));
        }
    }

    /**
     * Explains why no seed answers. Shows only a few reasons: on the local machine many ports are tried, and all fail for the same one.
     *
     * @param failures the reason for each address
     * @return one line
     */
    public static String describe(List<String> failures) {
        if (failures.isEmpty()) {
            return "there is no seed to ask";
        }
        int more = failures.size() - FAILURES_SHOWN;
        return "no seed answers: " + failures.stream().limit(FAILURES_SHOWN).collect(Collectors.joining("; "))
                + (more > 0 ? "; and " + more + " more" : "");
    }

    private void complete() {
        answer.complete(members.values().stream()
                .sorted(Comparator.comparing(Node::state))
                .toList());
    }
}
