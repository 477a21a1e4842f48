package io.gossip.serf.internal.query;

import io.gossip.memberlist.internal.MemberlistLayer;
import io.gossip.runtime.LogLimiter;
import io.gossip.serf.Query;
import io.gossip.serf.internal.CallReport;
import io.gossip.serf.internal.CallReport.Row;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.serf.internal.message.QueryResponse;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks members for their {@link CallReport}s, and answers their questions (serf protocol reference, section 8.13).
 *
 * <p>Go nodes are not asked, because they would log a warning. Older versions of this engine ignore the query.
 */
public final class CallQueries {

    public static final String QUERY = Queries.INTERNAL + "calls";

    /** How many questions may wait for the application. Further ones get no answer. */
    static final int MAX_WAITING = 64;

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(CallQueries.class);

    private final Members members;
    private final OutgoingQueries queries;
    private final MemberlistLayer memberlist;
    private final LogLimiter limiter;
    private final List<QueryMessage> waiting = new ArrayList<>();
    private Runnable requestReport = () -> answer(null);

    /** Where the next answer begins among the rows without trouble. */
    private int nextRow;

    public CallQueries(Members members, OutgoingQueries queries, MemberlistLayer memberlist, LogLimiter limiter) {
        this.members = members;
        this.queries = queries;
        this.memberlist = memberlist;
        this.limiter = limiter;
    }

    /** Sets what fetches the report from the application, and then calls {@link #answer}. */
    public void onQuestion(Runnable requestReport) {
        this.requestReport = requestReport;
    }

    /** The answer is much larger than the question, so it goes to a live member's own address or nowhere. */
    public void receive(QueryMessage query) {
        MemberRow asker = query.name().equals(QUERY) ? members.get(query.sourceNode()) : null;
        if (asker != null
                && members.isPresentOther(asker)
                && asker.node().address().equals(Address.of(query.ip(), query.port()))
                && query.relayFactor() == 0
                && waiting.size() < MAX_WAITING) {
            waiting.add(query);
            if (waiting.size() == 1) {
                requestReport.run();
            }
        }
    }

    /** Answers the questions that wait, or drops them if there is no report. */
    public void answer(@Nullable CallReport report) {
        List<QueryMessage> questions = List.copyOf(waiting);
        waiting.clear();
        if (report != null) {
            Map<Boolean, Bytes> answers = new HashMap<>();
            for (QueryMessage query : questions) {
                Bytes answer = answers.computeIfAbsent(
                        CallReport.isDetailed(query.payload()),
                        detailed -> fit(detailed ? report : report.withoutDetails()));
                queries.answer(query, answer);
            }
        }
    }

    /** Rows with trouble go first. If the others do not all fit, they take turns from one answer to the next. */
    private Bytes fit(CallReport report) {
        List<Row> rows = new ArrayList<>(report.rows());
        rows.sort(Comparator.comparing(Row::hasTrouble)
                .thenComparing(row -> row.avoided().size())
                .thenComparing(Row::failuresPerSecond)
                .reversed());
        int troubled = (int) rows.stream().filter(Row::hasTrouble).count();
        Collections.rotate(rows.subList(troubled, rows.size()), -nextRow);
        CallReport ordered = new CallReport(report.application(), report.ready(), report.services(), rows);
        Bytes envelope = new QueryResponse(-1, Integer.MAX_VALUE, members.selfName(), 0, Bytes.EMPTY).encode();
        CallReport fitting = ordered.within(memberlist.longestMessage() - envelope.length() - Integer.BYTES);
        nextRow = fitting.isPartial()
                ? (nextRow + Math.max(0, fitting.rows().size() - troubled)) % Math.max(1, rows.size() - troubled)
                : 0;
        return fitting.encode();
    }

    /** Asks those of the given members that may understand the query. */
    public void ask(List<String> names, Consumer<Map<String, CallReport>> done) {
        List<MemberRow> asked = names.stream()
                .map(members::get)
                .filter(row -> row != null && members.isPresentOther(row) && row.readsBatches())
                .toList();
        Map<String, CallReport> reports = new HashMap<>();
        queries.ask(
                asked,
                Query.of(QUERY, Bytes.of(new byte[] {CallReport.DETAILED})).within(TIMEOUT),
                (member, payload) -> {
                    try {
                        reports.put(member, CallReport.decode(payload));
                    } catch (WireException e) {
                        memberlist.metrics().inputRejected(e.reason());
                        limiter.warn(log, "calls", "", "Ignored what {} says of its calls: {}", member, e.getMessage());
                    }
                },
                () -> done.accept(reports));
    }
}
