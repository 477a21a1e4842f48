package io.gossip.memberlist;

import io.gossip.internal.ChainedProofs;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.NodeState;
import io.gossip.wire.WireOutput;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The chains of certificates that proofs refer to: keeps them, fetches missing ones, and hands them to other nodes
 * (protocol reference, section 12.6).
 *
 * <p>A chain is found by its hash, so it does not matter who has sent it. Having it says nothing about whether it is
 * valid: {@link Identities} decides that for each announcement.
 */
final class Chains {

    /** How many chains are kept beyond one for each known node. */
    static final int MAX_SPARE = 1_024;

    static final int MAX_MISSING = 10_000;
    static final int MAX_REQUESTS = 8;
    static final int MAX_PER_REQUEST = PushPull.MAX_WANTED_BYTES / Proof.FINGERPRINT_BYTES;

    /** After this time the next node is asked, well before a suspicion ends. A late answer still counts. */
    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    /** How long a chain is searched for, unless the timeout of streams is longer. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final Supplier<StreamClient> streams;

    /** By fingerprint, the oldest first. */
    private final Map<Bytes, Bytes> kept = new LinkedHashMap<>();

    private final Map<Bytes, Search> missing = new LinkedHashMap<>();
    private int requests;
    private @Nullable Timer nextRetry;
    private boolean stopped;

    Chains(MemberlistConfig config, EventLoop loop, MemberTable table, Supplier<StreamClient> streams) {
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.streams = streams;
    }

    /** The chain, or no bytes if it is not here. */
    Bytes get(Bytes fingerprint) {
        return kept.getOrDefault(fingerprint, Bytes.EMPTY);
    }

    /** Keeps a chain, at least as long as a node in the table refers to it. */
    void keep(Bytes fingerprint, Bytes chain) {
        if (kept.putIfAbsent(fingerprint, chain) == null && kept.size() > table.size() + MAX_SPARE) {
            forgetUnused();
        }
    }

    /** Makes room for many at once, because it reads the whole table. */
    private void forgetUnused() {
        Set<Bytes> used = new HashSet<>();
        for (MemberEntry entry : table.entries()) {
            Proof proof = Proof.read(entry.proof);
            if (proof != null) {
                used.add(proof.fingerprint());
            }
        }
        for (Iterator<Bytes> each = kept.keySet().iterator(); kept.size() > table.size() + MAX_SPARE / 2; ) {
            if (!used.contains(each.next())) {
                each.remove();
            }
        }
    }

    /**
     * Notes that a chain is needed; {@link #fetch} asks for it.
     *
     * @param sources the nodes to ask first, in this order; random members follow
     */
    void want(Bytes fingerprint, List<InetSocketAddress> sources) {
        if (!kept.containsKey(fingerprint) && missing.size() < MAX_MISSING) {
            missing.computeIfAbsent(fingerprint, any -> new Search(sources, loop.nanoTime()));
        }
    }

    /**
     * Waits for a chain.
     *
     * @param then receives the chain, or no bytes if it was not found; immediately unless it is being searched for
     */
    void await(Bytes fingerprint, Consumer<Bytes> then) {
        Search search = missing.get(fingerprint);
        if (search == null) {
            then.accept(get(fingerprint));
        } else {
            search.waiting.add(then);
        }
    }

    /** Asks for the missing chains whose turn it is, with one request to each node. */
    void fetch() {
        if (stopped || missing.isEmpty()) {
            return;
        }
        if (nextRetry == null) {
            nextRetry = loop.schedule(RETRY_NANOS, this::retry);
        }
        if (requests == MAX_REQUESTS) {
            return;
        }
        InetSocketAddress anyone = anyMember();
        Map<InetSocketAddress, WireOutput> batches = new LinkedHashMap<>();
        long now = loop.nanoTime();
        missing.forEach((fingerprint, search) -> {
            InetSocketAddress source = search.sources.isEmpty() ? anyone : search.sources.peek();
            if (source == null || now - search.dueAt < 0) {
                return;
            }
            if (requests + batches.size() < MAX_REQUESTS) {
                batches.computeIfAbsent(source, any -> new WireOutput(Proof.FINGERPRINT_BYTES));
            }
            WireOutput batch = batches.get(source);
            if (batch != null && batch.length() < PushPull.MAX_WANTED_BYTES) {
                batch.put(fingerprint);
                search.sources.poll();
                search.dueAt = now + RETRY_NANOS;
            }
        });
        requests += batches.size();
        batches.forEach((source, batch) -> request(source, batch.toBytes()));
    }

    private @Nullable InetSocketAddress anyMember() {
        List<MemberEntry> members = table.select(
                1,
                entry -> entry.state() == NodeState.ALIVE
                        && Proofs.readsFingerprints(entry.versions)
                        && !entry.name.equals(config.name()));
        return members.isEmpty() ? null : members.get(0).address.socketAddress();
    }

    private void request(InetSocketAddress source, Bytes fingerprints) {
        long timeout = config.streams().timeout().toNanos();
        PushPull request = message(fingerprints, Bytes.EMPTY);
        streams.get().exchange(source, send -> send.accept(request), timeout, new StreamClient.Listener() {
            @Override
            public void responded(Message response) {
                if (response instanceof PushPull answer) {
                    received(answer.chains(), MAX_PER_REQUEST);
                }
                ended();
            }

            @Override
            public void failed(String why) {
                ended();
            }

            private void ended() {
                requests--;
                fetch();
            }
        });
    }

    private void retry() {
        nextRetry = null;
        long patience = Math.max(PATIENCE.toNanos(), config.streams().timeout().toNanos());
        long now = loop.nanoTime();
        missing.entrySet().stream()
                .filter(search -> now - search.getValue().beganAt >= patience)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(fingerprint -> end(fingerprint, get(fingerprint)));
        fetch();
    }

    /**
     * Takes the chains of a push/pull, up to the first that breaks a limit.
     *
     * @return their fingerprints
     */
    List<Bytes> received(Bytes list, int most) {
        List<Bytes> fingerprints = new ArrayList<>();
        ByteBuffer in = list.asBuffer();
        while (!stopped && fingerprints.size() < most && in.remaining() > Short.BYTES) {
            int length = in.getShort() & 0xFFFF;
            if (length == 0 || length > Math.min(in.remaining(), ChainedProofs.MAX_CHAIN_BYTES)) {
                break;
            }
            Bytes chain = Proof.take(in, length);
            Bytes fingerprint = Proof.fingerprintOf(chain);
            fingerprints.add(fingerprint);
            keep(fingerprint, chain);
            end(fingerprint, chain);
        }
        return fingerprints;
    }

    private void end(Bytes fingerprint, Bytes chain) {
        Search search = missing.remove(fingerprint);
        if (search != null) {
            search.waiting.forEach(then -> then.accept(chain));
        }
    }

    /** The answer to a request for chains. */
    PushPull answer(PushPull request) {
        return message(Bytes.EMPTY, list(request.wanted()));
    }

    /** Encodes those of the chains that are here, for a push/pull. */
    Bytes list(Bytes fingerprints) {
        WireOutput out = new WireOutput(0);
        for (ByteBuffer in = fingerprints.asBuffer(); in.remaining() >= Proof.FINGERPRINT_BYTES; ) {
            Bytes chain = get(Proof.take(in, Proof.FINGERPRINT_BYTES));
            if (!chain.isEmpty()) {
                out.putShort(chain.length());
                out.put(chain);
            }
        }
        return out.toBytes();
    }

    static PushPull message(Bytes wanted, Bytes chains) {
        return new PushPull(false, List.of(), Bytes.EMPTY, 0, List.of(), wanted, chains);
    }

    void stop() {
        stopped = true;
        missing.clear();
        if (nextRetry != null) {
            nextRetry.cancel();
        }
    }

    /** The search for one chain. */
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
