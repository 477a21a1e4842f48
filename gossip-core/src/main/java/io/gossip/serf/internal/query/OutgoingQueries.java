package io.gossip.serf.internal.query;

import io.gossip.memberlist.internal.MemberlistLayer;
import io.gossip.memberlist.internal.spread.DirectSender;
import io.gossip.runtime.LogLimiter;
import io.gossip.serf.Query;
import io.gossip.serf.QueryResult;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.message.Broadcasts;
import io.gossip.serf.internal.message.QueryFilter;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.serf.internal.message.QueryResponse;
import io.gossip.serf.internal.message.Relay;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the queries of this node, and its answers to those of other nodes (serf protocol reference, sections 8.1 to 8.5).
 *
 * <p>A query goes straight to the members that it is addressed to, because gossip picks its receivers at random, and
 * has no room for queries during a deployment. The query is gossiped as well, so that it reaches the members that miss
 * the packet.
 *
 * <p>The answers of 256 members fit into the receive buffer. For each further member, the answers are {@linkplain Queries
 * spread} over one more millisecond. Some members, such as Go's, answer at once, and only gossip spreads their answers. So
 * gossip gets a head start for such a large query, which then goes straight to the members that have not confirmed it.
 */
public final class OutgoingQueries {

    private static final Logger log = LoggerFactory.getLogger(OutgoingQueries.class);

    /** The default timeout of a query, in gossip intervals for each digit of the number of members. */
    private static final int TIMEOUT = 16;

    /** How long a repeated query waits for its answers, in gossip intervals. */
    private static final int REPETITION_TIMEOUT = 5;

    /** After so many repetitions in a row that no member answers, the silent ones are given up. */
    private static final int MAX_UNANSWERED_REPETITIONS = 3;

    private final SerfConfig config;
    private final Members members;
    private final RandomGenerator random;
    private final Broadcasts broadcasts;
    private final PendingQueries pending;
    private final LogLimiter limiter;
    private final MemberlistLayer memberlist;
    private final Queries queries;

    public OutgoingQueries(
            SerfConfig config,
            Members members,
            RandomGenerator random,
            MemberlistLayer memberlist,
            Queries queries,
            Broadcasts broadcasts,
            PendingQueries pending,
            LogLimiter limiter) {
        this.config = config;
        this.members = members;
        this.random = random;
        this.memberlist = memberlist;
        this.queries = queries;
        this.broadcasts = broadcasts;
        this.pending = pending;
        this.limiter = limiter;
    }

    /**
     * Sends a query to all members that it is addressed to, also to members that this node does not know yet.
     *
     * @param listener receives each answer and the name of its member
     * @param done receives the result
     * @throws IllegalArgumentException if it is too long, or an expression is malformed
     */
    public void send(Query query, BiConsumer<String, Bytes> listener, Consumer<QueryResult> done) {
        Set<String> addressed = new HashSet<>();
        try {
            QueryFilter filter = QueryFilter.decode(QueryFilter.encode(query));
            members.rows().stream()
                    .filter(row -> !row.isGone() && filter.matches(row.name, row.tags()))
                    .forEach(row -> addressed.add(row.name));
        } catch (WireException malformed) {
            throw new IllegalArgumentException("query '" + query.name() + "' has " + malformed.getMessage());
        }
        long surplus = Math.max(0, addressed.size() - DirectSender.SLICE);
        QueryMessage message =
                message(query, QueryMessage.ACK | QueryMessage.spreadOver(surplus * (1 + query.relays())));
        Bytes encoded = message.encode();
        if (!broadcasts.add(Broadcasts.Kind.QUERY, encoded)) {
            throw new IllegalArgumentException("query '" + query.name() + "' does not fit into a packet");
        }
        boolean isVote = query.name().equals(NameVote.QUERY);
        Set<String> missing = new HashSet<>(query.nodes());
        missing.removeIf(members::isPresent);
        pending.add(message, addressed, listener, result -> {
            missing.addAll(result.unreached());
            QueryResult complete = new QueryResult(result.answers(), result.unanswered(), missing);
            report(query, complete);
            done.accept(complete);
        });
        if (isVote) {
            queries.skip(message); // the other node in a vote is reached by gossip
        } else {
            sendDirectly(addressed, message, encoded);
            queries.receive(message);
        }
    }

    /** A large query is left to gossip while other packets wait, so that frequent queries cannot pile up. */
    private void sendDirectly(Set<String> addressed, QueryMessage query, Bytes encoded) {
        if (addressed.size() <= DirectSender.SLICE) {
            sendWhileThereIsRoom(others(addressed), encoded);
            return;
        }
        pending.whenLate(query, Math.min(query.timeoutNanos(), defaultNanos()) / 4, unreached -> {
            if (memberlist.direct().isIdle()) {
                unreached.remove(config.memberlist().name());
                memberlist.direct().sendToEach(unreached, encoded);
            }
        });
    }

    private List<MemberRow> others(Set<String> names) {
        return names.stream()
                .map(members::get)
                .filter(row -> row != null && !members.isSelf(row))
                .toList();
    }

    /**
     * Sends a query that members may handle twice, and repeats it to those that stay silent. With thousands of members,
     * some packet is always lost.
     *
     * @param done receives the result
     */
    public void sendAndRepeat(Query query, Consumer<QueryResult> done) {
        Query repeated = query.within(config.memberlist().gossip().interval().multipliedBy(REPETITION_TIMEOUT));
        send(query, (member, answer) -> {}, first -> repeat(repeated, first, 0, done));
    }

    private void repeat(Query query, QueryResult result, int failures, Consumer<QueryResult> done) {
        Set<String> unanswered = new HashSet<>(result.unanswered());
        Set<String> unreached = new HashSet<>(result.unreached());
        List<MemberRow> silent = Stream.concat(others(unanswered).stream(), others(unreached).stream())
                .filter(row -> !row.isGone())
                .limit(DirectSender.SLICE)
                .toList();
        if (silent.isEmpty() || failures == MAX_UNANSWERED_REPETITIONS) {
            done.accept(result);
            return;
        }
        Map<String, Bytes> answers = new LinkedHashMap<>(result.answers());
        ask(silent, query, answers::put, () -> {
            unanswered.removeAll(answers.keySet());
            unreached.removeAll(answers.keySet());
            boolean answered = answers.size() > result.answers().size();
            repeat(query, new QueryResult(answers, unanswered, unreached), answered ? 0 : failures + 1, done);
        });
    }

    /** Packets for vanished hosts stay in the socket for seconds, so frequent queries would crowd out the acks. */
    private void sendWhileThereIsRoom(Collection<MemberRow> rows, Bytes query) {
        for (MemberRow row : rows) {
            if (!memberlist.direct().hasSpareRoom()) {
                return;
            }
            send(row.node().address(), query);
        }
    }

    /**
     * Sends a query to the given members only, which do not pass it on.
     *
     * @param listener receives each answer and the name of its member
     * @param done called when all have answered, or at the timeout
     */
    void ask(Collection<MemberRow> some, Query query, BiConsumer<String, Bytes> listener, Runnable done) {
        QueryMessage message = message(query, QueryMessage.NO_BROADCAST);
        queries.skip(message);
        sendWhileThereIsRoom(some, message.encode());
        Set<String> names = new HashSet<>();
        some.forEach(row -> names.add(row.name));
        pending.add(message, names, listener, result -> done.run());
    }

    private QueryMessage message(Query query, long flags) {
        Address self = memberlist.localNode().address();
        return new QueryMessage(
                queries.clock().time(),
                random.nextInt(Integer.MAX_VALUE),
                self.ip(),
                self.port(),
                config.memberlist().name(),
                QueryFilter.encode(query),
                flags,
                query.relays(),
                query.timeout().isZero() ? defaultNanos() : query.timeout().toNanos(),
                query.name(),
                query.payload());
    }

    /** The more members there are, the longer gossip takes (section 8.1). */
    private long defaultNanos() {
        int digits = String.valueOf(memberlist.aliveCount()).length();
        return config.memberlist().gossip().interval().toNanos() * TIMEOUT * digits;
    }

    private void report(Query query, QueryResult result) {
        if (!query.name().startsWith(Queries.INTERNAL)) {
            memberlist
                    .metrics()
                    .queryEnded(
                            result.answers().size(),
                            result.unanswered().size(),
                            result.unreached().size());
        }
    }

    /** Confirms that a query has arrived. */
    public void acknowledge(QueryMessage query, Bytes ack) {
        if (!pending.responded(QueryResponse.ack(query, config.memberlist().name()))) {
            send(Address.of(query.ip(), query.port()), ack);
            relay(query, ack);
        }
    }

    /**
     * Answers a query.
     *
     * @throws IllegalArgumentException if the answer is too long
     */
    public void answer(QueryMessage query, Bytes data) {
        String self = config.memberlist().name();
        QueryResponse answer = new QueryResponse(query.time(), query.id(), self, 0, data);
        Bytes response = answer.encode();
        if (response.length() <= memberlist.longestMessage() && pending.responded(answer)) {
            return; // it was asked by this node itself, which may not reach itself at the address that it announces
        }
        String refusal = memberlist.direct().send(Address.of(query.ip(), query.port()), response);
        if (refusal != null) {
            // Most handlers ignore the future of their answer.
            limiter.warn(log, "answer", "", "Cannot answer query '{}': {}", query.name(), refusal);
            throw new IllegalArgumentException("Cannot answer query '" + query.name() + "': " + refusal);
        }
        relay(query, response);
    }

    /** Lets other members forward copies of an answer or acknowledgement if the query asks for that (section 8.5). */
    private void relay(QueryMessage query, Bytes response) {
        if (query.relayFactor() == 0) {
            return;
        }
        Bytes relay = new Relay(query.ip(), query.port(), query.sourceNode(), response).encode();
        members.chooseHelpers(query.relayFactor(), query.sourceNode(), random)
                .forEach(helper -> send(helper.node().address(), relay));
    }

    /** Sends a message that may get lost. */
    public void send(Address to, Bytes message) {
        String refusal = memberlist.direct().send(to, message);
        if (refusal != null) {
            log.debug("Cannot send a message to {}: {}", to, refusal);
        }
    }
}
