package io.gossip.discovery;

import static io.gossip.discovery.SampleMembers.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.serf.Cause;
import io.gossip.serf.Cause.Reason;
import io.gossip.serf.Member;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.MemberStatus;
import io.gossip.testing.RecordedLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberLogTest {

    private static final Map<String, String> BILLING = Map.of("service", "billing", "port", "8080");

    private final MemberLog log = new MemberLog();

    private static MemberEvent event(MemberEvent.Type type, Member member) {
        return new MemberEvent(type, member);
    }

    @Test
    void namesTheServicesOfAMember() {
        try (RecordedLog recorded = new RecordedLog()) {
            log.leaveOut("self");
            log.accept(event(MemberEvent.Type.JOIN, member("self", BILLING)));
            log.accept(event(MemberEvent.Type.JOIN, member("web3", Map.of())));
            log.accept(event(MemberEvent.Type.UPDATE, member("web3", BILLING)));
            log.accept(new MemberEvent(
                    MemberEvent.Type.UPDATE, member("web3", Map.of("service", "billing", "port", "8080", "a", "b"))));
            log.accept(event(MemberEvent.Type.UPDATE, member("web3", Map.of("zone", "a"))));
            log.accept(new MemberEvent(
                    MemberEvent.Type.UPDATE,
                    member(
                            "web3",
                            Map.of(
                                    "service",
                                    "billing",
                                    "port",
                                    "8080",
                                    "host",
                                    "::1",
                                    "service.x",
                                    "b\nad",
                                    "port.x",
                                    "1"))));
            log.accept(event(MemberEvent.Type.FAILED, member("web3", MemberStatus.FAILED, BILLING)));
            log.accept(event(MemberEvent.Type.JOIN, member("web3", BILLING)));
            log.accept(event(MemberEvent.Type.LEAVE, member("web3", MemberStatus.LEFT, BILLING)));

            assertThat(recorded.messagesOf("MemberLog"))
                    .containsExactly(
                            "web3 at 10.0.0.1:7946 joined",
                            "billing at 10.0.0.1:8080 (web3) is available",
                            "billing at 10.0.0.1:8080 (web3) changed its tags",
                            "billing at 10.0.0.1:8080 (web3) is no longer available",
                            "billing at [::1]:8080, b\\u000aad at 10.0.0.1:1 (web3) is available",
                            "billing at 10.0.0.1:8080 (web3) failed",
                            "billing at 10.0.0.1:8080 (web3) joined",
                            "billing at 10.0.0.1:8080 (web3) left");
        }
    }

    @Test
    void theFirstListOfALargeClusterGetsOneLine() {
        List<Member> members = new ArrayList<>(List.of(member("self", BILLING), member("early", Map.of())));
        log.leaveOut("self");
        log.lookAheadIn(() -> members);
        try (RecordedLog recorded = new RecordedLog()) {
            members.forEach(member -> log.accept(event(MemberEvent.Type.JOIN, member)));
            IntStream.range(0, 100).forEach(i -> members.add(member("web" + i, BILLING)));
            members.subList(2, 102).forEach(member -> log.accept(event(MemberEvent.Type.JOIN, member)));
            log.accept(event(MemberEvent.Type.LEAVE, member("web3", MemberStatus.LEFT, BILLING)));
            log.accept(event(MemberEvent.Type.JOIN, member("web3", BILLING)));

            assertThat(recorded.lines())
                    .filteredOn(line -> line.startsWith("INFO"))
                    .containsExactly(
                            "INFO early at 10.0.0.1:7946 joined",
                            "INFO Found a cluster of 102 members",
                            "INFO billing at 10.0.0.1:8080 (web3) left",
                            "INFO billing at 10.0.0.1:8080 (web3) joined");
        }
    }

    @Test
    void aClusterThatGrowsOneByOneGetsALineForEachMember() {
        List<Member> members = new ArrayList<>(List.of(member("self", BILLING)));
        log.lookAheadIn(() -> members);
        try (RecordedLog recorded = new RecordedLog()) {
            for (int i = 1; i <= 100; i++) {
                members.add(member("web" + i, BILLING));
                log.accept(event(MemberEvent.Type.JOIN, members.get(i)));
            }
            assertThat(recorded.lines()).hasSize(100).allMatch(line -> line.matches("INFO .* joined"));
        }
    }

    @Test
    void tellsWhyAMemberFailed() {
        assertThat(MemberLog.describe(changed(MemberStatus.FAILED, false, Reason.SILENT)))
                .isEqualTo(
                        "billing at 10.0.0.1:8080 (web3) failed: no answer for 5.2 s, reported by web1, confirmed by web2");
        assertThat(MemberLog.describe(changed(MemberStatus.FAILED, true, Reason.SILENT)))
                .endsWith("confirmed by web2; most members failed together, so this node is probably cut off");
        assertThat(MemberLog.describe(changed(MemberStatus.ALIVE, false, Reason.RECOVERED)))
                .startsWith("billing at 10.0.0.1:8080 (web3) recovered: it had been suspected for 5.2 s");
        assertThat(MemberLog.describe(changed(MemberStatus.ALIVE, true, Reason.REFUSED)))
                .startsWith("billing at 10.0.0.1:8080 (web3) is suspected: its host refuses connections");
    }

    private static Member changed(MemberStatus status, boolean suspected, Reason reason) {
        Member member = member("web3", status, BILLING);
        Cause cause = new Cause(Instant.EPOCH, reason, Duration.ofMillis(5_200), List.of("web1", "web2"));
        return new Member(
                member.name(),
                member.address(),
                member.tags(),
                status,
                member.versions(),
                member.incarnation(),
                suspected,
                cause);
    }
}
