package io.gossip.applications.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.HttpMethod;

/**
 * One of two instances fails. Whatever the client, a call that is not idempotent reaches one instance at most, and a
 * repeated call equals a first one.
 *
 * <p>A {@link CoveringSet} of the cells runs by default, and {@code -Dseed=7} chooses another one. {@code -Pall-cells}
 * runs all of them, and {@code -Donly='FEIGN.*POST'} those whose name contains a match.
 */
class RepeatedCallsIT {

    /** Round robin comes to the faulty instance twice: a stale connection may hide the refusal the first time. */
    private static final int CALLS = 4;

    @AutoClose
    private static final Cluster cluster = new Cluster();

    private final Server healthy = cluster.healthy();

    @AutoClose
    private final Server faulty = new Server("faulty");

    static Stream<Cell> cells() {
        List<Cell> cells = "all".equals(System.getProperty("cells"))
                ? Cell.all()
                : CoveringSet.of(Cell.all(), Long.getLong("seed", 1));
        Pattern only = Pattern.compile(System.getProperty("only", ""));
        return cells.stream().filter(cell -> only.matcher(cell.toString()).find());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cells")
    @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void callsRunOnceAndArriveWhole(Cell cell) {
        Caller caller = cluster.caller(cell.client().api(), cell.retry());
        Sender sender = caller.sender(cell.client(), cell.service());
        cluster.withdrawSecond(caller);
        Request undisturbed = undisturbedRequest(cell, sender);
        cluster.offerSecond(faulty, caller);

        cell.fault().inject(faulty, () -> callBothInstances(cell, sender));
        boolean failsAtRequest = faulty.isListening();
        Map<Call, String> outcomes = new LinkedHashMap<>();
        Stream.generate(cell::newCall).limit(CALLS).forEach(call -> outcomes.put(call, sender.outcomeOf(call)));

        outcomes.forEach((call, outcome) -> {
            if (cell.mustRunOnce()) {
                assertRanOnce(cell, call);
            }
            if (cell.mustArriveWhole()) {
                for (Request request : healthy.requestsOf(call)) {
                    assertThat(request.normalized())
                            .as("%s: what arrived", cell)
                            .isEqualTo(undisturbed);
                }
            }
            if (cell.mustSucceed()) {
                assertThat(outcome).as("%s: the answer", cell).isEqualTo(healthy.name());
            }
        });
        if (failsAtRequest) {
            assertThat(faulty.isListening())
                    .as("%s: the fault is yet to come", cell)
                    .isFalse();
        } else if (cell.method().equals(HttpMethod.GET)) {
            caller.awaitAvoiding(faulty, cell.service());
        } else if (cell.fault() != Fault.STALE_CONNECTION) {
            // A test connection moves these calls without any refused call. Round robin alone would fail two.
            assertThat(outcomes.values())
                    .as("%s: the answers", cell)
                    .filteredOn(healthy.name()::equals)
                    .hasSizeGreaterThanOrEqualTo(CALLS - 1);
        }
    }

    /** What the healthy instance receives while it is the only one. */
    private Request undisturbedRequest(Cell cell, Sender sender) {
        healthy.forget();
        Call call = cell.newCall();
        assertThat(sender.send(call)).isEqualTo(healthy.name());
        Request request = healthy.requestsOf(call).get(0);
        assertThat(request.line()).startsWith(cell.method().name());
        assertThat(request.header(Call.HEADER)).isEqualTo(Call.TOKEN);
        assertThat(request.body()).contains(cell.body() == Body.NONE ? "" : Body.ORDER);
        return request.normalized();
    }

    private void callBothInstances(Cell cell, Sender sender) {
        assertThat(Stream.generate(cell::newCall).limit(2).map(sender::send))
                .as("%s: the answers before the fault", cell)
                .containsExactlyInAnyOrder(healthy.name(), faulty.name());
    }

    /**
     * Counts instances. OkHttp and {@code HttpURLConnection} try the same instance again below the load balancer, with
     * or without the starter.
     */
    private void assertRanOnce(Cell cell, Call call) {
        assertThat(healthy.attemptsOf(call))
                .as("%s: attempts at the healthy instance, after %d at the faulty one", cell, faulty.attemptsOf(call))
                .isLessThanOrEqualTo(faulty.attemptsOf(call) == 0 ? 1 : 0);
    }
}
