package io.gossip.spring.boot.actuate;

import io.gossip.discovery.MemberLog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.runtime.Printable;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.wire.Address;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Records when instances change their weight, and begin or cease to fail, to be unhealthy or to be withdrawn. */
final class InstanceHistory {

    static final int MAX_CHANGES = 300;

    /** Instances that have left are forgotten when this many others have had trouble since. */
    private static final int MAX_TROUBLED = 10_000;

    /** An entry in the history of the page, which colours it by its kind. */
    record Change(Instant time, String member, String text, String kind) {

        static Change of(Member member) {
            boolean suspected = member.status() == MemberStatus.ALIVE && member.suspected();
            String kind = suspected ? "suspected" : Words.lower(member.status());
            return new Change(member.cause().since(), member.name(), MemberLog.describe(member), kind);
        }
    }

    enum Condition {
        WELL("is in service and well again"),
        FAILING("reports that its calls fail"),
        UNHEALTHY("reports that its health check fails"),
        WITHDRAWN("is out of service or not ready");

        private final String text;

        Condition(String text) {
            this.text = text;
        }

        /** That of an instance which is offered. */
        static Condition of(ServiceInstance instance) {
            SelfReport report = SelfReport.of(instance.metadata());
            return report.failing() ? FAILING : report.unhealthy() ? UNHEALTHY : WELL;
        }
    }

    private final Map<List<String>, Condition> troubled = new LinkedHashMap<>();
    private final Deque<Change> changes = new ArrayDeque<>();

    synchronized void note(ServiceInstance instance, Condition now) {
        List<String> id = List.of(instance.service(), instance.instanceId());
        Condition before = now == Condition.WELL ? troubled.remove(id) : troubled.put(id, now);
        if (now == (before == null ? Condition.WELL : before)) {
            return;
        }
        add(instance, now.text, Words.lower(now));
        if (troubled.size() > MAX_TROUBLED) {
            troubled.remove(troubled.keySet().iterator().next());
        }
    }

    synchronized void noteWeight(ServiceInstance before, ServiceInstance now) {
        int from = SelfReport.of(before.metadata()).weight();
        int to = SelfReport.of(now.metadata()).weight();
        if (from != to) {
            add(now, "changed its weight from " + from + " to " + to, "weight");
        }
    }

    private void add(ServiceInstance instance, String what, String kind) {
        String text = Printable.of(instance.service()) + " at " + Address.text(instance.host(), instance.port()) + " ("
                + Printable.of(instance.member().isEmpty() ? instance.instanceId() : instance.member()) + ") "
                + what;
        changes.addFirst(new Change(Instant.now(), instance.member(), text, kind));
        if (changes.size() > MAX_CHANGES) {
            changes.removeLast();
        }
    }

    /** The latest first. */
    synchronized List<Change> changes() {
        return List.copyOf(changes);
    }
}
