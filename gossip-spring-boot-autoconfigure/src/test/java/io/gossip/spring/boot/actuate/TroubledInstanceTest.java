package io.gossip.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossip.discovery.Catalog;
import io.gossip.serf.Member;
import io.gossip.serf.internal.CallReport;
import io.gossip.spring.boot.Members;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The states of instances on the cluster page, and their history. */
class TroubledInstanceTest {

    private final Map<String, Member> members = new TreeMap<>();
    private final Map<String, CallReport> reports = new HashMap<>();
    private Catalog catalog = Catalog.EMPTY;
    private final MonitoredInstances instances =
            new MonitoredInstances(() -> catalog, name -> Optional.ofNullable(members.get(name)), List::of, () -> 0);

    @Test
    void instancesThatReportTroubleHaveTheirState() {
        announce("b1", "service", "billing", "port", "1");
        announce("b2", "service", "billing", "port", "2", "gossip-failing", "true");
        announce("b3", "service", "billing", "port", "3", "gossip-unhealthy", " TRUE");

        assertThat(troubled())
                .extracting(TroubledInstance::member, TroubledInstance::state)
                .containsExactly(tuple("b2", "failing"), tuple("b3", "unhealthy"));
    }

    @Test
    void aWithdrawnInstanceStaysUnderItsServiceAndItsAnswerTellsWhy() {
        announce("b1", "service", "billing", "port", "1", "zone", "a");
        announce("b1", "port", "1");
        assertThat(troubled())
                .containsExactly(new TroubledInstance("billing", "b1", "b1", "http://10.0.0.1:1", "a", "withdrawn"));

        reports.put("b1", new CallReport("billing", true, 0, List.of()));
        assertThat(troubled()).extracting(TroubledInstance::state).containsExactly("out_of_service");

        reports.put("b1", new CallReport("billing", false, 0, List.of()));
        assertThat(troubled()).extracting(TroubledInstance::state).containsExactly("not_ready");
    }

    @Test
    void anInstanceThatThisNodeHasNotSeenInServiceIsFoundByItsAnswer() {
        announce("b1", "port", "1");
        announce("worker");
        reports.put("b1", new CallReport("Billing", false, 0, List.of()));
        reports.put("worker", new CallReport("worker", true, 0, List.of()));

        assertThat(troubled())
                .containsExactly(new TroubledInstance("Billing", "b1", "b1", "http://10.0.0.1:1", null, "not_ready"));
    }

    @Test
    void anApplicationThatIsStillStartingIsNotReady() {
        announce("b1");
        reports.put("b1", new CallReport("billing", false, 0, List.of()));

        assertThat(troubled()).containsExactly(new TroubledInstance("billing", "b1", "b1", "", null, "not_ready"));
    }

    @Test
    void theHistoryHasEachChangeOnce() {
        announce("b1", "service", "billing", "port", "1");
        announce("b1", "service", "billing", "port", "1", "gossip-failing", "true");
        announce("b2", "service", "billing", "port", "2");
        announce("b1", "service", "billing", "port", "1", "gossip-unhealthy", "true");
        announce("b1", "port", "1");
        announce("b2", "service", "billing", "port", "2", "zone", "a");
        announce("b1", "service", "billing", "port", "1");

        assertThat(instances.history().changes())
                .extracting(InstanceHistory.Change::text)
                .containsExactly(
                        "billing at 10.0.0.1:1 (b1) is in service and well again",
                        "billing at 10.0.0.1:1 (b1) is out of service or not ready",
                        "billing at 10.0.0.1:1 (b1) reports that its health check fails",
                        "billing at 10.0.0.1:1 (b1) reports that its calls fail");
    }

    @Test
    void theHistoryHasEachChangeOfWeightAlsoOneWhileTheInstanceWasOutOfService() {
        announce("b1", "service", "billing", "port", "1", "weight", "5");
        announce("b1", "service", "billing", "port", "1", "weight", "0");
        announce("b2", "service", "billing", "port", "2");
        announce("b1", "port", "1");
        announce("b1", "service", "billing", "port", "1", "weight", "7");

        assertThat(instances.history().changes())
                .extracting(InstanceHistory.Change::text)
                .containsExactly(
                        "billing at 10.0.0.1:1 (b1) changed its weight from 0 to 7",
                        "billing at 10.0.0.1:1 (b1) is in service and well again",
                        "billing at 10.0.0.1:1 (b1) is out of service or not ready",
                        "billing at 10.0.0.1:1 (b1) changed its weight from 5 to 0");
    }

    @Test
    void theHistoryIsLimited() {
        for (int change = 0; change < 2 * InstanceHistory.MAX_CHANGES; change++) {
            announce("b1", "service", "billing", "port", "1", "gossip-failing", String.valueOf(change % 2 == 0));
        }

        assertThat(instances.history().changes()).hasSize(InstanceHistory.MAX_CHANGES);
    }

    private List<TroubledInstance> troubled() {
        return TroubledInstance.find(instances.current(), List.copyOf(members.values()), reports::get);
    }

    private void announce(String member, String... namesAndValues) {
        Map<String, String> tags = new TreeMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            tags.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        members.put(member, Members.alive(member, tags));
        catalog = Catalog.of(List.copyOf(members.values()));
        instances.update();
    }
}
