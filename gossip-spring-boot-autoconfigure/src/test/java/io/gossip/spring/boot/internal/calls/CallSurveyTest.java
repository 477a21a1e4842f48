package io.gossip.spring.boot.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossip.memberlist.Environment;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.internal.CallReport;
import io.gossip.serf.internal.CallReport.Avoidance;
import io.gossip.serf.internal.CallReport.Row;
import io.gossip.spring.boot.internal.calls.CallTable.AvoidedInstance;
import io.gossip.spring.boot.internal.calls.CallTable.Calls;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallSurveyTest {

    private static final Duration POLL = Duration.ofMillis(500);
    private static final Avoidance SLOW = new Avoidance("10.0.0.9:80", "slow", 3);

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random = new SplittableRandom(1);
    private final VirtualNetwork network = new VirtualNetwork(time, random);
    private final Map<String, Serf> members = new HashMap<>();
    private final Map<String, List<Row>> rows = new HashMap<>();

    /** When any member was asked. */
    private final List<Long> questions = new ArrayList<>();

    private final Serf page = start("page", "");
    private final CallSurvey survey = new CallSurvey(page, () -> report("page"), this::nanoTime, this::now);
    private long nanosSkipped;

    @Test
    void addsUpTheMembersOfEachServiceAndPutsTheWorstRowFirst() {
        startShops(3);
        start("worker-1", "");
        rows.put("shop-1", List.of(row("stock", 500, 0), row("billing", 10, 1, SLOW)));
        rows.put("shop-2", List.of(row("BILLING", 30, 1, SLOW), new Row("mail", false, "", 0, 0, 3_600, List.of())));
        rows.put("worker-1", List.of(new Row("billing", true, "", 2, 0, 0, List.of())));
        members.get("shop-3").callReports().answerWith(() -> null);

        CallTable table = read(Duration.ofSeconds(3));

        assertThat(table.rows())
                .extracting(Calls::caller, Calls::service, Calls::protocol, Calls::callsPerSecond, Calls::failedShare)
                .containsExactly(
                        tuple("shop", "billing", "http", 40.0, 0.05),
                        tuple("shop", "stock", "http", 500.0, 0.0),
                        tuple("worker", "billing", "grpc", 2.0, 0.0),
                        tuple("shop", "mail", "http", 0.0, 0.0));
        assertThat(table.rows().get(0)).returns(3, Calls::members).returns(2, Calls::answered);
        assertThat(table.rows().get(0).avoided())
                .extracting(AvoidedInstance::address, AvoidedInstance::reason, AvoidedInstance::callers)
                .containsExactly(tuple("10.0.0.9:80", "slow", 2));
        assertThat(table.rows().get(3).lastCall()).isBetween(now().minusSeconds(3_604), now().minusSeconds(3_600));
        assertThat(table.unanswered()).containsExactly("shop-3");
        assertThat(table.answered()).isEqualTo(4);
    }

    @Test
    void inAClusterOfThirtyThatLosesPacketsAnAvoidedInstanceIsNamedWithinTenSeconds() {
        startShops(29);
        network.setLoss(0.02);
        for (int shop = 1; shop <= 29; shop += 4) {
            rows.clear();
            assertThat(read(Duration.ofSeconds(7)).rows()).isEmpty();

            rows.put("shop-" + shop, List.of(row("billing", 10, 0, SLOW)));

            assertThat(read(Duration.ofSeconds(7)).rows())
                    .flatMap(Calls::avoided)
                    .hasSize(1);
        }
    }

    @Test
    void nothingIsSentWhileNoPageIsOpen() {
        startShops(3);
        time.advance(Duration.ofMinutes(1));
        assertThat(questions).isEmpty();

        read(POLL);
        time.advance(Duration.ofMinutes(1));

        assertThat(questions).hasSize(3);
    }

    @Test
    void tenPagesAskNoMoreThanOne() {
        startShops(3);
        read(Duration.ofMinutes(1));
        int ofOne = questions.size();
        questions.clear();

        for (int request = 0; request < 1_200; request++) {
            survey.refresh();
            time.advance(POLL.dividedBy(10));
        }

        assertThat(questions).hasSize(ofOne).hasSize(3 * 30);
    }

    @Test
    void aLargeClusterIsAskedInBatchesAndLessOften() {
        startShops(70);
        network.setLatency(Duration.ofMillis(10));

        CallTable table = read(POLL);

        assertThat(table.answered()).isEqualTo(71);
        assertThat(questions.stream()
                        .collect(Collectors.groupingBy(nanos -> nanos, Collectors.counting()))
                        .values())
                .containsExactlyInAnyOrder(32L, 32L, 6L);
        assertThat(read(Duration.ofSeconds(5)).intervalSeconds()).isEqualTo(6);
        assertThat(questions).hasSize(70);
    }

    @Test
    void aRoundEndsSoonAfterItsPageHasBeenClosed() {
        startShops(70);
        members.get("shop-1").callReports().answerWith(() -> null);
        survey.refresh();
        nanosSkipped = CallSurvey.MAX_UNREAD.toNanos(); // as if earlier batches had taken so long

        time.advance(Duration.ofSeconds(10));

        assertThat(questions).hasSize(CallSurvey.BATCH - 1);
    }

    @Test
    void anAnswerOutlastsALostPacketButNotASilentMember() {
        startShops(1);
        rows.put("shop-1", List.of(row("billing", 10, 0)));
        read(POLL);
        members.get("shop-1").callReports().answerWith(() -> null);

        assertThat(read(Duration.ofSeconds(4)).rows()).hasSize(1);
        CallTable later = read(Duration.ofSeconds(4));
        assertThat(later.rows()).isEmpty();
        assertThat(later.unanswered()).containsExactly("shop-1");
    }

    @Test
    void aPageThatIsOpenedAgainShowsNoOldAnswers() {
        startShops(1);
        rows.put("shop-1", List.of(row("billing", 10, 5)));
        read(POLL);
        time.advance(Duration.ofMinutes(1));

        assertThat(survey.table())
                .returns(List.of(), CallTable::rows)
                .returns(1, CallTable::pending)
                .returns(List.of(), CallTable::unanswered);
    }

    @Test
    void theRowsOfAGatewayAreCollectedFromSeveralAnswers() {
        startShops(1);
        rows.put("shop-1", services(200));
        assertThat(read(POLL).partial()).containsExactly("shop-1");

        CallTable table = read(Duration.ofSeconds(8));

        assertThat(table.partial()).isEmpty();
        assertThat(table.rows()).hasSize(200);
    }

    @Test
    void aMemberCannotFillTheTableWithoutLimit() {
        startShops(1);
        rows.put("shop-1", services(5_000));

        CallTable table = read(Duration.ofSeconds(40));

        assertThat(table.rows()).hasSize(CallSurvey.MAX_ROWS_OF_MEMBER);
        assertThat(table.partial()).containsExactly("shop-1");
    }

    @Test
    void aReportNoLongerExplainsAMemberThatHasChangedSince() {
        startShops(1);
        read(POLL);
        assertThat(survey.lastReportOf("shop-1")).isNotNull();

        members.get("shop-1").setTags(Map.of("port", "8080"));
        time.advance(POLL);

        assertThat(survey.lastReportOf("shop-1")).isNull();
    }

    @Test
    void aClosedNodeHasATableWithoutAnswers() {
        startShops(1);
        page.shutdown();
        time.advance(POLL);

        assertThat(read(POLL).rows()).isEmpty();
    }

    /** Keeps a page open for some time. */
    private CallTable read(Duration duration) {
        for (long polls = duration.dividedBy(POLL); polls > 0; polls--) {
            survey.refresh();
            time.advance(POLL);
        }
        return survey.table();
    }

    private long nanoTime() {
        return time.nanoTime() + nanosSkipped;
    }

    private Instant now() {
        return Instant.EPOCH.plus(Duration.ofDays(1)).plusNanos(time.nanoTime());
    }

    private static List<Row> services(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> row("service-" + i, 5, 0))
                .toList();
    }

    private static Row row(String service, double calls, double failures, Avoidance... avoided) {
        return new Row(service, false, "", calls, failures, 0, List.of(avoided));
    }

    private CallReport report(String member) {
        List<Row> own = rows.getOrDefault(member, List.of());
        return new CallReport(member.replaceAll("-.*", ""), true, own.size(), own);
    }

    private void startShops(int count) {
        IntStream.rangeClosed(1, count).forEach(number -> start("shop-" + number, "shop"));
        time.advance(Duration.ofSeconds(2));
    }

    private Serf start(String name, String service) {
        VirtualTransport transport = network.bind("10.0.0." + (members.size() + 1), 7946);
        CompletableFuture<Serf> started = Serf.start(
                SerfConfig.builder(MemberlistConfig.lan(name)
                                .seeds(List.of("10.0.0.1"))
                                .build())
                        .tags(service.isEmpty() ? Map.of() : Map.of("service", service, "port", "8080"))
                        .build(),
                new Environment(
                        transport.eventLoop(), transport, network.resolver(), random, random, time.dispatcher()),
                MemberlistMetrics.NONE,
                List.of());
        time.advance(Duration.ofMillis(50));
        Serf serf = started.join();
        serf.callReports().answerWith(() -> {
            questions.add(time.nanoTime());
            return report(name);
        });
        members.put(name, serf);
        return serf;
    }
}
