package io.gossip.spring.boot.loadbalancer.internal;

import static io.gossip.spring.boot.loadbalancer.internal.FakeHosts.instance;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;

class ConnectivityTest {

    private final FakeHosts hosts = new FakeHosts();
    private final Connectivity connectivity = hosts.connectivity(true);
    private final ServiceInstance one = instance(1);

    @Test
    void anAnswerReplacesTestsForASecond() {
        assertThat(connectivity.needsTest(one)).isTrue();

        connectivity.answered(one);
        hosts.pass(Connectivity.ANSWER_HOLDS_FOR.minusNanos(1));
        assertThat(connectivity.needsTest(one)).isFalse();

        hosts.pass(Duration.ofNanos(1));
        assertThat(connectivity.needsTest(one)).isTrue();
    }

    @Test
    void anAnswerReplacesTestsForAsLongAsTheProcessIsKnownToRun() {
        hosts.running.add("node-1");
        assertThat(connectivity.needsTest(one)).as("its port may be closed").isTrue();

        connectivity.answered(one);
        hosts.pass(Duration.ofDays(1));
        assertThat(connectivity.needsTest(one)).isFalse();

        hosts.running.clear();
        assertThat(connectivity.needsTest(one)).isTrue();
    }

    @Test
    void aFailedCallCancelsEarlierAnswers() {
        hosts.running.add("node-1");
        connectivity.answered(one);

        connectivity.callFailed(one);

        assertThat(connectivity.needsTest(one)).isTrue();
    }

    @Test
    void aRefusedTestCancelsEarlierAnswers() {
        hosts.running.add("node-1");
        connectivity.answered(one);

        connectivity.test(one);

        assertThat(connectivity.needsTest(one)).isTrue();
    }

    @Test
    void aTestWithoutAResultIsNotRepeatedUntilACallFails() {
        hosts.silent.add(1);
        connectivity.test(one);
        hosts.pass(Duration.ofDays(1));
        connectivity.answered(one);
        hosts.pass(Duration.ofDays(1));

        assertThat(connectivity.needsTest(one)).isFalse();
        assertThat(connectivity.isRefusing(one)).isFalse();

        connectivity.callFailed(one);
        assertThat(connectivity.needsTest(one)).isTrue();
    }

    @Test
    void silenceConfirmsAReportedRefusal() {
        hosts.silent.add(1);

        assertThat(connectivity.confirmRefusal(one)).isCompletedWithValue(true);
        assertThat(connectivity.isRefusing(one)).isTrue();
    }

    @Test
    void avoidsAKilledProcessWithoutAnyCall() {
        hosts.killed.add("node-1");

        assertThat(connectivity.isRefusing(one)).isTrue();
        assertThat(connectivity.isRefusing(instance(2))).isFalse();
    }

    @Test
    void avoidsNothingIfLearningIsOff() {
        Connectivity forgetful = hosts.connectivity(false);
        hosts.killed.add("node-1");
        forgetful.confirmRefusal(one);

        assertThat(forgetful.isRefusing(one)).isFalse();
    }

    @Test
    void forgetsOldInstancesOnceThereAreMany() {
        hosts.running.add("node-1");
        connectivity.answered(one);
        hosts.pass(Duration.ofMinutes(1));

        for (int port = 2; port <= Connectivity.MANY + 1; port++) {
            connectivity.answered(instance(port));
        }

        assertThat(connectivity.needsTest(one)).isTrue();
        assertThat(connectivity.needsTest(instance(2))).isFalse();
    }

    @Test
    void aNewInstanceDisplacesThoseThatHaveNotAnsweredForLong() {
        hosts.running.add("node-1");
        hosts.running.add("node-2");
        connectivity.answered(one);
        connectivity.answered(instance(2));
        hosts.pass(Duration.ofMinutes(9));
        connectivity.answered(instance(2));
        hosts.pass(Duration.ofMinutes(1));

        connectivity.answered(instance(3));

        assertThat(connectivity.needsTest(one)).isTrue();
        assertThat(connectivity.needsTest(instance(2))).isFalse();
    }

    @Test
    void aNewInstanceDoesNotBringBackATestWithoutAResult() {
        hosts.silent.add(1);
        connectivity.test(one);
        hosts.pass(Duration.ofDays(1));

        connectivity.answered(instance(2));

        assertThat(connectivity.needsTest(one)).isFalse();
    }
}
