package io.gossip.serf.internal.query;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.serf.QueryResult;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.serf.internal.message.QueryResponse;
import io.gossip.wire.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The queries of this node that still wait for answers (serf protocol reference, section 8.6). A query ends when all members have answered
 * that it was addressed to, and not only at its timeout as in Go.
 */
public final class PendingQueries {

    private static final class Pending {

        private final long id;
        private final Set<String> silent;
        private final BiConsumer<String, Bytes> listener;
        private final Consumer<QueryResult> done;
        private final Set<String> confirmed = new HashSet<>();
        private final Map<String, Bytes> answers = new LinkedHashMap<>();
        private @Nullable Timer timeout;
        private @Nullable Timer repetition;

        Pending(long id, Set<String> members, BiConsumer<String, Bytes> listener, Consumer<QueryResult> done) {
            this.id = id;
            this.silent = new LinkedHashSet<>(members);
            this.listener = listener;
            this.done = done;
        }

        void cancel() {
            Tasks.cancel(timeout);
            Tasks.cancel(repetition);
        }

        Set<String> unreached() {
            Set<String> unreached = new LinkedHashSet<>(silent);
            unreached.removeAll(confirmed);
            return unreached;
        }

        void end() {
            Set<String> unreached = unreached();
            silent.removeAll(unreached);
            done.accept(new QueryResult(answers, silent, unreached));
        }
    }

    private final EventLoop loop;
    private final Runnable repeated;

    /** By Lamport time: this node never sends two queries at the same time. */
    private final Map<Long, Pending> pending = new HashMap<>();

    /**
     * Creates an instance without queries.
     *
     * @param repeated called for each answer or acknowledgement that has already arrived
     */
    public PendingQueries(EventLoop loop, Runnable repeated) {
        this.loop = loop;
        this.repeated = repeated;
    }

    /**
     * Starts to wait for answers.
     *
     * @param members names of the members that the query is addressed to
     * @param listener receives each answer and the name of its member
     * @param done receives the result, once
     */
    void add(QueryMessage query, Set<String> members, BiConsumer<String, Bytes> listener, Consumer<QueryResult> done) {
        Pending added = new Pending(query.id(), members, listener, done);
        if (members.isEmpty()) {
            added.end();
            return;
        }
        pending.put(query.time(), added);
        added.timeout = loop.schedule(query.timeoutNanos(), () -> {
            pending.remove(query.time());
            added.end();
        });
    }

    /** Reports the members that have not confirmed a query after some time, unless it has ended by then. */
    void whenLate(QueryMessage query, long nanos, Consumer<Set<String>> unreached) {
        Pending open = pending.get(query.time());
        if (open != null) {
            open.repetition = loop.schedule(nanos, () -> unreached.accept(open.unreached()));
        }
    }

    public int size() {
        return pending.size();
    }

    /** Ends all queries without a result, because this node shuts down. */
    public void close() {
        pending.values().forEach(Pending::cancel);
        pending.clear();
    }

    /** Handles an answer or an acknowledgement. Returns false if it belongs to no open query or comes from a member that was not asked. */
    public boolean responded(QueryResponse response) {
        Pending query = pending.get(response.time());
        if (query == null || query.id != response.id()) {
            return false;
        }
        if (response.isAck() ? query.confirmed.contains(response.from()) : query.answers.containsKey(response.from())) {
            repeated.run();
            return true;
        }
        if (!query.silent.contains(response.from())) {
            return false;
        }
        if (response.isAck()) {
            query.confirmed.add(response.from());
            return true;
        }
        query.silent.remove(response.from());
        query.answers.put(response.from(), response.payload());
        query.listener.accept(response.from(), response.payload());
        if (query.silent.isEmpty()) {
            pending.remove(response.time());
            query.cancel();
            query.end();
        }
        return true;
    }
}
