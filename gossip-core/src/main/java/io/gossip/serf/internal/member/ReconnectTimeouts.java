package io.gossip.serf.internal.member;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Outbox;
import io.gossip.runtime.internal.Tasks;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.SerfConfig;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Asks the application which failed members have been listed for long enough; see {@link SerfConfig.Builder#reconnectTimeoutFor}. One
 * question is open at a time, so an application that hangs keeps the members listed, and nothing piles up.
 */
final class ReconnectTimeouts {

    private record Failed(Member member, Duration age) {}

    private final BiFunction<Member, Duration, Duration> timeoutFor;
    private final Duration general;
    private final EventLoop loop;
    private final Members members;
    private final Outbox outbox;
    private boolean asking;

    ReconnectTimeouts(
            BiFunction<Member, Duration, Duration> timeoutFor,
            Duration general,
            EventLoop loop,
            Members members,
            Outbox outbox) {
        this.timeoutFor = timeoutFor;
        this.general = general;
        this.loop = loop;
        this.members = members;
        this.outbox = outbox;
    }

    /**
     * Asks about all failed members.
     *
     * @param expired called later, on the event loop, for each whose time is over and that has not changed in the meantime
     */
    void check(long nowNanos, Consumer<MemberRow> expired) {
        List<Failed> failed = members.rows().stream()
                .filter(row -> row.status == MemberStatus.FAILED)
                .map(row -> new Failed(row.snapshot(), Duration.ofNanos(nowNanos - row.goneAtNanos)))
                .toList();
        if (asking || failed.isEmpty()) {
            return;
        }
        asking = true;
        outbox.run(() -> {
            List<Failed> over = failed.stream().filter(this::isOver).toList();
            Tasks.executeUnlessClosed(loop, () -> answered(over, expired));
        });
    }

    /** Runs on the application's executor. */
    private boolean isOver(Failed failed) {
        return outbox.userCode()
                .ask(
                        "reconnectTimeoutFor",
                        () -> failed.age.compareTo(timeoutFor.apply(failed.member, general)) > 0,
                        failed.age.compareTo(general) > 0);
    }

    private void answered(List<Failed> over, Consumer<MemberRow> expired) {
        asking = false;
        for (Failed failed : over) {
            MemberRow row = members.get(failed.member.name());
            if (row != null && row.snapshot().equals(failed.member)) {
                expired.accept(row);
            }
        }
    }
}
