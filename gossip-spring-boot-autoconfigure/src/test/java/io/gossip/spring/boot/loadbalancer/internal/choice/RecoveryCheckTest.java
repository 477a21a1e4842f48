package io.gossip.spring.boot.loadbalancer.internal.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.FakeHosts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.ServiceInstance;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** An instance has refused a connection, and the test decides when the next connection test ends. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RecoveryCheckTest {

    private final FakeHosts hosts = new FakeHosts();
    private final ServiceInstance instance = FakeHosts.instance(1);
    private final AtomicInteger begun = new AtomicInteger();
    private CompletableFuture<Result> connectionTest = CompletableFuture.completedFuture(Result.REFUSED);
    private final Connectivity connectivity = new Connectivity(
            true,
            hosts,
            address -> {
                begun.incrementAndGet();
                return connectionTest;
            },
            hosts::nanoTime);
    private final RecoveryCheck recoveryCheck = new RecoveryCheck(connectivity, hosts::nanoTime);

    @BeforeEach
    void refuse() {
        connectivity.confirmRefusal(instance).join();
        connectionTest = new CompletableFuture<>();
        begun.set(0);
    }

    @Test
    void aCallWaitsForATestThatEndsInTime() {
        CompletableFuture<Boolean> isBack = Mono.fromCallable(
                        () -> isBack(Duration.ofHours(1)).toFuture())
                .subscribeOn(Schedulers.parallel())
                .block();
        assertThat(isBack).isNotDone();

        connectionTest.complete(Result.ACCEPTED);

        assertThat(isBack.join()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aTestThatOutlastsTheTimeoutOfItsCallServesLaterCalls(int millis) {
        assertThat(isBack(Duration.ofMillis(millis)).block()).isFalse();
        assertThat(connectivity.isRefusing(instance)).isTrue();

        connectionTest.complete(Result.ACCEPTED);

        assertThat(connectivity.isRefusing(instance)).isFalse();
    }

    @Test
    void anyNumberOfCallsCausesTenTestsASecond() {
        connectionTest.complete(Result.REFUSED);

        for (int call = 0; call < 1_000; call++) {
            assertThat(isBack(Duration.ofHours(1)).block()).isFalse();
            hosts.pass(Duration.ofMillis(1));
        }

        assertThat(begun).hasValue(10);
    }

    private Mono<Boolean> isBack(Duration timeout) {
        return recoveryCheck.anyIsBack(List.of(instance), timeout);
    }
}
