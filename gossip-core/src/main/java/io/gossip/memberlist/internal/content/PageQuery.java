package io.gossip.memberlist.internal.content;

import io.gossip.internal.Internal;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.StateQuery;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.transport.Transport;
import io.gossip.wire.Bytes;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Fetches pages without joining the cluster. Not for applications: it may change in any release. */
@Internal
public final class PageQuery {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private PageQuery() {}

    /**
     * Asks for pages, for at most three seconds.
     *
     * @param config the framing of the cluster's messages, and the allowed networks
     * @param loop runs the query
     * @param transport as for a {@link StateQuery}
     * @param nonces generates nonces for encryption
     * @param wanted the nodes to ask for each fingerprint, in order
     * @return completes on the event loop with the pages that have arrived
     */
    public static CompletableFuture<Map<Bytes, Bytes>> ask(
            MemberlistConfig config,
            EventLoop loop,
            Transport transport,
            RandomGenerator nonces,
            Map<Bytes, List<InetSocketAddress>> wanted) {
        StreamClient streams = StreamClient.withoutNode(config, loop, transport, nonces);
        Answers answers = new Answers(wanted);
        Downloads downloads = new Downloads(config, loop, () -> streams, answers);
        loop.execute(() -> {
            Timer limit = loop.schedule(TIMEOUT.toNanos(), answers::end);
            answers.stop = () -> {
                limit.cancel();
                downloads.stop();
            };
            wanted.forEach((fingerprint, sources) -> downloads.want(
                    fingerprint,
                    sources.stream()
                            .filter(source -> config.admission().allows(source.getAddress()))
                            .toList()));
            downloads.fetch();
        });
        return answers.all;
    }

    private static final class Answers implements Downloads.User {

        private final Map<Bytes, List<InetSocketAddress>> wanted;
        private final Map<Bytes, Bytes> pages = new HashMap<>();
        private final CompletableFuture<Map<Bytes, Bytes>> all = new CompletableFuture<>();
        private Runnable stop = () -> {};

        Answers(Map<Bytes, List<InetSocketAddress>> wanted) {
            this.wanted = wanted;
        }

        @Override
        public @Nullable InetSocketAddress anyMember() {
            return null;
        }

        @Override
        public boolean isInAHurry() {
            return true;
        }

        @Override
        public void arrived(Bytes fingerprint, Bytes page) {
            if (wanted.containsKey(fingerprint)) {
                pages.put(fingerprint, page);
            }
            if (pages.size() == wanted.size()) {
                end();
            }
        }

        void end() {
            stop.run();
            all.complete(Map.copyOf(pages));
        }
    }
}
