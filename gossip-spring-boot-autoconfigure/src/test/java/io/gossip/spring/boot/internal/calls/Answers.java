package io.gossip.spring.boot.internal.calls;

import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.internal.CallReport;
import io.gossip.spring.boot.internal.calls.CallTable.DatedReport;
import io.gossip.spring.boot.internal.calls.CallTable.DatedRow;
import io.gossip.wire.WireException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lets tests of other packages add up answers as the survey does. */
public final class Answers {

    private Answers() {}

    /** Each report passes through its encoding. A live member without one has not answered. */
    public static CallTable table(List<Member> members, Map<String, CallReport> reports, Instant now) {
        List<Member> live = members.stream()
                .filter(one -> one.status() == MemberStatus.ALIVE)
                .toList();
        Map<String, @Nullable DatedReport> answers = new HashMap<>();
        live.forEach(member -> answers.put(member.name(), null));
        reports.forEach((member, sent) -> {
            CallReport report = received(sent);
            answers.put(
                    member,
                    new DatedReport(
                            report,
                            0,
                            0,
                            report.rows().stream()
                                    .map(row -> new DatedRow(row, now, 0))
                                    .toList()));
        });
        return CallTable.of(live, answers, Duration.ofSeconds(2));
    }

    private static CallReport received(CallReport sent) {
        try {
            return CallReport.decode(sent.encode());
        } catch (WireException e) {
            throw new AssertionError(e);
        }
    }
}
