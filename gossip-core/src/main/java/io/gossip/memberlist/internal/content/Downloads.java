package io.gossip.memberlist.internal.content;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.WireOutput;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Fetches content by its fingerprint (protocol reference, section 12.6), so it does not matter who sends it. {@code CertificateChains}
 * and {@link Pages} each have their own, so that membership does not wait for pages.
 */
public final class Downloads {

    /** The most chains, or pages, that this node tries to fetch. */
    public static final int MAX_MISSING = 10_000;

    /** The most open requests. Each node gets one at a time. */
    public static final int MAX_REQUESTS = 8;

    /** The most chains or pages in one request. */
    public static final int MAX_PER_REQUEST = PushPull.MAX_WANTED_BYTES / Pages.FINGERPRINT_BYTES;

    /** How long content is searched for, unless the timeout of streams is longer. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** After this time the next node is asked, well before a suspicion ends. A late answer still counts. */
    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    /** What differs between the kinds of content. */
    public interface User {

        /** A random member that may have the content; null if there is none. */
        @Nullable
        InetSocketAddress anyMember();

        /**
         * Whether the next of the given sources is asked as soon as one has answered without the content. Such content comes often, so a
         * node gets one request at a time: one that hangs must not take up all that may be open.
         */
        boolean isInAHurry();

        /** Called for all content that arrives, wanted or not, before those that wait for it. */
        void arrived(Bytes fingerprint, Bytes content);
    }

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final Supplier<StreamClient> streams;
    private final User user;
    private final Map<Bytes, Search> missing = new LinkedHashMap<>();

    /** When each node was asked that has yet to answer; empty unless the user is in a hurry. */
    private final Map<InetSocketAddress, Long> busySince = new HashMap<>();

    private int requests;
    private @Nullable Timer nextRetry;
    private boolean stopped;

    public Downloads(MemberlistConfig config, EventLoop loop, Supplier<StreamClient> streams, User user) {
        this.config = config;
        this.loop = loop;
        this.streams = streams;
        this.user = user;
    }

    /**
     * Notes that content is needed; {@link #fetch} asks for it.
     *
     * @param sources the nodes to ask first, in this order; random members follow
     */
    public void want(Bytes fingerprint, List<InetSocketAddress> sources) {
        Search search = missing.get(fingerprint);
        if (search == null && missing.size() < MAX_MISSING) {
            missing.put(fingerprint, new Search(sources, loop.nanoTime()));
        } else if (search != null && user.isInAHurry()) {
            for (InetSocketAddress source : sources) {
                if (search.sources.size() < MAX_REQUESTS && !search.sources.contains(source)) {
                    search.sources.add(source);
                }
            }
        }
    }

    /**
     * Waits for content.
     *
     * @param then receives the content, or no bytes if it was not found; immediately unless it is being searched for
     */
    public void await(Bytes fingerprint, Consumer<Bytes> then) {
        Search search = missing.get(fingerprint);
        if (search == null) {
            then.accept(Bytes.EMPTY);
        } else {
            search.waiting.add(then);
        }
    }

    /** Asks for the missing content whose turn it is, with one request to each node. */
    public void fetch() {
        if (stopped || missing.isEmpty()) {
            return;
        }
        if (nextRetry == null) {
            nextRetry = loop.schedule(RETRY_NANOS, this::retry);
        }
        if (requests == MAX_REQUESTS) {
            return;
        }
        InetSocketAddress anyone = user.anyMember();
        Map<InetSocketAddress, List<Bytes>> batches = new LinkedHashMap<>();
        long now = loop.nanoTime();
        missing.forEach((fingerprint, search) -> {
            InetSocketAddress source = nextSource(search, anyone, now);
            if (source == null || now - search.dueAt < 0 || busySince.containsKey(source)) {
                return;
            }
            if (requests + batches.size() < MAX_REQUESTS) {
                batches.computeIfAbsent(source, any -> new ArrayList<>());
            }
            List<Bytes> batch = batches.get(source);
            if (batch != null && batch.size() < MAX_PER_REQUEST) {
                batch.add(fingerprint);
                search.sources.remove(source);
                search.dueAt = now + RETRY_NANOS;
            }
        });
        requests += batches.size();
        if (user.isInAHurry()) {
            batches.keySet().forEach(source -> busySince.put(source, now));
        }
        batches.forEach(this::request);
    }

    /** Passes over nodes that are late with an answer. They keep their turn, because they may be the only ones with the content. */
    private @Nullable InetSocketAddress nextSource(Search search, @Nullable InetSocketAddress anyone, long now) {
        for (InetSocketAddress source : search.sources) {
            if (now - busySince.getOrDefault(source, now) < RETRY_NANOS) {
                return source;
            }
        }
        return anyone;
    }

    private void request(InetSocketAddress source, List<Bytes> fingerprints) {
        long timeout = config.streams().timeout().toNanos();
        WireOutput wanted = new WireOutput(fingerprints.size() * Pages.FINGERPRINT_BYTES);
        fingerprints.forEach(wanted::put);
        PushPull request = message(wanted.toBytes(), Bytes.EMPTY);
        streams.get().exchange(source, send -> send.accept(request), timeout, new StreamClient.Listener() {
            @Override
            public void responded(Message response) {
                if (response instanceof PushPull answer) {
                    received(answer.chains(), MAX_PER_REQUEST);
                }
                ended(source, fingerprints);
            }

            @Override
            public void failed(String why) {
                ended(source, fingerprints);
            }
        });
    }

    private void ended(InetSocketAddress source, List<Bytes> requested) {
        requests--;
        busySince.remove(source);
        for (Bytes fingerprint : requested) {
            Search search = missing.get(fingerprint);
            if (search != null && !search.sources.isEmpty() && user.isInAHurry()) {
                search.dueAt = loop.nanoTime();
            }
        }
        fetch();
    }

    private void retry() {
        nextRetry = null;
        long maxAge = Math.max(TIMEOUT.toNanos(), config.streams().timeout().toNanos());
        long now = loop.nanoTime();
        missing.entrySet().stream()
                .filter(search -> now - search.getValue().beganAt >= maxAge)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(fingerprint -> end(fingerprint, Bytes.EMPTY));
        fetch();
    }

    /**
     * Takes the contents of a push/pull, up to the first that breaks a limit.
     *
     * @return their fingerprints
     */
    public List<Bytes> received(Bytes list, int max) {
        List<Bytes> fingerprints = new ArrayList<>();
        ByteBuffer in = list.asBuffer();
        while (!stopped && fingerprints.size() < max && in.remaining() > Short.BYTES) {
            int length = in.getShort() & 0xFFFF;
            if (length == 0 || length > Math.min(in.remaining(), Pages.MAX_BYTES)) {
                break;
            }
            Bytes content = take(in, length);
            Bytes fingerprint = Pages.fingerprintOf(content);
            fingerprints.add(fingerprint);
            user.arrived(fingerprint, content);
            end(fingerprint, content);
        }
        return fingerprints;
    }

    private void end(Bytes fingerprint, Bytes content) {
        Search search = missing.remove(fingerprint);
        if (search != null) {
            search.waiting.forEach(then -> then.accept(content));
        }
    }

    /**
     * Encodes contents for a push/pull.
     *
     * @param kept returns the content with a fingerprint, or no bytes if it is not here
     */
    public static Bytes list(Bytes fingerprints, UnaryOperator<Bytes> kept) {
        WireOutput out = new WireOutput(0);
        for (ByteBuffer in = fingerprints.asBuffer(); in.remaining() >= Pages.FINGERPRINT_BYTES; ) {
            Bytes content = kept.apply(take(in, Pages.FINGERPRINT_BYTES));
            if (!content.isEmpty()) {
                out.putShort(content.length());
                out.put(content);
            }
        }
        return out.toBytes();
    }

    /** Consumes bytes that are known to be there. */
    public static Bytes take(ByteBuffer in, int length) {
        Bytes taken = Bytes.of(in.slice(in.position(), length));
        in.position(in.position() + length);
        return taken;
    }

    public static PushPull message(Bytes wanted, Bytes contents) {
        return new PushPull(false, List.of(), Bytes.EMPTY, 0, List.of(), wanted, contents);
    }

    public void stop() {
        stopped = true;
        missing.clear();
        Tasks.cancel(nextRetry);
    }

    /** The search for one content. */
    private static final class Search {
        private final Queue<InetSocketAddress> sources;
        private final List<Consumer<Bytes>> waiting = new ArrayList<>();
        private final long beganAt;
        private long dueAt;

        Search(List<InetSocketAddress> sources, long now) {
            this.sources = new ArrayDeque<>(sources);
            this.beganAt = now;
            this.dueAt = now;
        }
    }
}
