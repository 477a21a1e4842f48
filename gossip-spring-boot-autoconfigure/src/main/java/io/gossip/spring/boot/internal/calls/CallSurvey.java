package io.gossip.spring.boot.internal.calls;

import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.internal.CallReport;
import io.gossip.spring.boot.internal.calls.CallTable.DatedReport;
import io.gossip.spring.boot.internal.calls.CallTable.DatedRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the members about their calls, for as long as someone reads the result. It has no thread and no timer.
 *
 * <p>Each member is asked once in an interval, however many readers there are. The interval grows with the cluster, so
 * that this node asks at most 16 members a second on average. The members that are due are asked in batches, one after
 * the other, because all answers at once could overflow the socket's buffer and displace pings.
 */
public final class CallSurvey {

    static final int BATCH = 32;

    private static final Duration INTERVAL_PER_BATCH = Duration.ofSeconds(2);

    /** No batch begins later than this after the last request. */
    static final Duration MAX_UNREAD = Duration.ofSeconds(5);

    /** A batch ends within a second, unless the node hangs. Its replacement must not wait for that batch. */
    private static final Duration MAX_BATCH = Duration.ofSeconds(10);

    /** So that one lost packet does not empty a row. */
    private static final int INTERVALS_OF_ANSWER = 3;

    /** Long enough for a member to get through {@link #MAX_ROWS_OF_MEMBER} rows in partial answers. */
    private static final int INTERVALS_OF_ROW = 20;

    static final int MAX_ROWS_OF_MEMBER = 500;

    /** When a member was last asked, and its last answer if it has given one. */
    private record Asked(long nanos, @Nullable DatedReport answer) {}

    private final Serf serf;
    private final Supplier<@Nullable CallReport> own;
    private final LongSupplier nanoTime;
    private final Supplier<Instant> clock;
    private final Map<String, Asked> asked = new HashMap<>();
    private CompletableFuture<?> batch = CompletableFuture.completedFuture(null);
    private long batchAt;
    private long readAt;

    /** @param own returns the report of this application; null if it gives none */
    public CallSurvey(Serf serf, Supplier<@Nullable CallReport> own, LongSupplier nanoTime, Supplier<Instant> clock) {
        this.serf = serf;
        this.own = own;
        this.nanoTime = nanoTime;
        this.clock = clock;
    }

    /** Asks the members that are due, in the background. Returns whether answers are still to come. */
    public synchronized boolean refresh() {
        readAt = nanoTime.getAsLong();
        askNextBatch();
        return !batch.isDone();
    }

    /** Adds up the answers that have arrived. */
    public CallTable table() {
        List<Member> members = liveMembers();
        Duration interval = interval(members);
        long oldest = nanoTime.getAsLong() - INTERVALS_OF_ANSWER * interval.toNanos();
        Map<String, Asked> recent;
        synchronized (this) {
            recent = new HashMap<>(asked);
        }
        CallReport report = own.get();
        String self = serf.self().name();
        recent.put(self, new Asked(nanoTime.getAsLong(), report == null ? null : answer(self, report)));
        recent.values().removeIf(last -> last.nanos - oldest < 0);
        Map<String, @Nullable DatedReport> answers = new HashMap<>();
        recent.forEach((member, last) ->
                answers.put(member, last.answer != null && last.answer.nanos() - oldest >= 0 ? last.answer : null));
        return CallTable.of(members, answers, interval);
    }

    /** The last report of a member, unless the member has announced a change since. */
    public synchronized @Nullable CallReport lastReportOf(String member) {
        if (member.equals(serf.self().name())) {
            return own.get();
        }
        Asked last = asked.get(member);
        DatedReport answer = last == null ? null : last.answer;
        return answer != null && answer.incarnation() == incarnationOf(member) ? answer.report() : null;
    }

    private synchronized void askNextBatch() {
        long now = nanoTime.getAsLong();
        boolean waits = !batch.isDone() && now - batchAt < MAX_BATCH.toNanos();
        if (waits || now - readAt > MAX_UNREAD.toNanos()) {
            return;
        }
        asked.keySet()
                .removeIf(name -> serf.member(name).filter(CallSurvey::isLive).isEmpty());
        List<Member> members = liveMembers();
        long interval = interval(members).toNanos();
        String self = serf.self().name();
        List<String> due = members.stream()
                .map(Member::name)
                .filter(name -> !name.equals(self) && age(name, now) >= interval)
                .sorted(Comparator.comparingLong(name -> -age(name, now)))
                .limit(BATCH)
                .toList();
        if (!due.isEmpty()) {
            CompletableFuture<?> stored = serf.callReports()
                    .ask(due)
                    .exceptionally(stopped -> Map.of())
                    .thenAccept(reports -> store(due, reports, now, interval));
            batch = stored;
            batchAt = now;
            var unused = stored.thenRun(this::askNextBatch);
        }
    }

    private long age(String member, long now) {
        Asked last = asked.get(member);
        return last == null ? Long.MAX_VALUE : now - last.nanos;
    }

    private synchronized void store(
            List<String> members, Map<String, CallReport> reports, long askedAt, long interval) {
        for (String member : members) {
            Asked last = asked.get(member);
            DatedReport before = last == null ? null : last.answer;
            CallReport report = reports.get(member);
            asked.put(
                    member,
                    new Asked(askedAt, report == null ? before : complete(answer(member, report), before, interval)));
        }
    }

    private DatedReport answer(String member, CallReport report) {
        long nanos = nanoTime.getAsLong();
        Instant now = clock.get();
        return new DatedReport(
                report,
                nanos,
                incarnationOf(member),
                report.rows().stream().map(row -> new DatedRow(row, now, nanos)).toList());
    }

    /** Adds the rows that a partial answer lacks from the earlier ones. A row with trouble would be in the answer. */
    private static DatedReport complete(DatedReport answer, @Nullable DatedReport before, long interval) {
        if (before == null || !answer.report().isPartial()) {
            return answer;
        }
        List<DatedRow> all = new ArrayList<>(answer.rows());
        before.rows().stream()
                .filter(old -> !old.row().hasTrouble() && answer.nanos() - old.nanos() < INTERVALS_OF_ROW * interval)
                .forEach(all::add);
        Map<List<Object>, DatedRow> newest = new LinkedHashMap<>();
        all.forEach(one -> newest.putIfAbsent(
                List.of(one.row().service(), one.row().grpc(), one.row().fallbackFor()), one));
        return new DatedReport(
                answer.report(),
                answer.nanos(),
                answer.incarnation(),
                newest.values().stream().limit(MAX_ROWS_OF_MEMBER).toList());
    }

    private long incarnationOf(String member) {
        return serf.member(member).map(Member::incarnation).orElse(-1L);
    }

    private List<Member> liveMembers() {
        return serf.members().stream().filter(CallSurvey::isLive).toList();
    }

    private static boolean isLive(Member member) {
        return member.status() == MemberStatus.ALIVE;
    }

    private static Duration interval(List<Member> members) {
        return INTERVAL_PER_BATCH.multipliedBy(Math.max(1, (members.size() - 1 + BATCH - 1) / BATCH));
    }
}
