package io.gossip.spring.boot.loadbalancer.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import io.gossip.spring.boot.loadbalancer.internal.choice.Balancer;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

class RefusedCallsTest {

    private final List<Integer> ports = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"GET", "HEAD", "OPTIONS", "TRACE", "PUT", "DELETE"})
    void sendsAnIdempotentCallToEachInstanceOnce(String method) {
        call(new Balancer(3), method, () -> true);

        assertThat(ports).containsExactlyInAnyOrder(1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PATCH", "LOCK"})
    void neverRepeatsAnyOtherCall(String method) {
        call(new Balancer(3), method, () -> true);
        callReactively(new Balancer(3), method);

        assertThat(ports).containsExactly(1, 1);
    }

    @Test
    void triesAtMostFourInstances() {
        Balancer balancer = new Balancer(9);

        call(balancer, "GET", () -> true);

        assertThat(ports).hasSize(4).doesNotHaveDuplicates();
        assertThat(balancer.service.repeatedCalls()).isEqualTo(3);
    }

    @Test
    void triesAtMostFourInstancesReactively() {
        callReactively(new Balancer(9), "GET");

        assertThat(ports).hasSize(4).doesNotHaveDuplicates();
    }

    @Test
    void countsAttemptsOfTheApplicationsOwnRetry() {
        Balancer balancer = new Balancer(9);

        assertThatThrownBy(() -> new RefusedCalls(balancer.connectivity, true)
                        .repeat(new Attempts("GET"), () -> true, () -> {
                            try {
                                return refuse(balancer, "GET");
                            } catch (ConnectException retried) {
                                return refuse(balancer, "GET");
                            }
                        }))
                .isInstanceOf(ConnectException.class);

        assertThat(ports).hasSize(4).doesNotHaveDuplicates();
    }

    @Test
    void doesNotRepeatACallIfTheInstanceAcceptsConnections() {
        Balancer balancer = new Balancer(2);
        balancer.hosts.accepting.add(1);

        call(balancer, "GET", () -> true);

        assertThat(ports).containsExactly(1);
    }

    @Test
    void doesNotRepeatACallWhoseBodyWasRead() {
        call(new Balancer(3), "PUT", () -> false);

        assertThat(ports).containsExactly(1);
    }

    @Test
    void triesAnAvoidedInstanceLast() {
        Balancer balancer = new Balancer(3);
        balancer.hosts.killed.add("node-2");

        call(balancer, "GET", () -> true);

        assertThat(ports).containsExactly(1, 3, 2);
    }

    @Test
    void aNettyThreadDoesNotWaitForATest() throws Exception {
        CompletableFuture<String> test = new CompletableFuture<>();
        CompletableFuture<Mono<String>> returned = new CompletableFuture<>();

        new FastThreadLocalThread(() -> returned.complete(Attempts.await(test))).start();

        Mono<String> result = returned.get(10, TimeUnit.SECONDS);
        test.complete("accepted");
        assertThat(result.block()).isEqualTo("accepted");
    }

    @Test
    void aCallStaysOnAThreadThatMayWaitForATest() {
        CompletableFuture<String> test =
                new CompletableFuture<String>().completeOnTimeout("accepted", 10, TimeUnit.MILLISECONDS);

        assertThat(Attempts.await(test).map(result -> Thread.currentThread()).block())
                .isSameAs(Thread.currentThread());
    }

    private void call(Balancer balancer, String method, BooleanSupplier bodyIsIntact) {
        assertThatThrownBy(() -> new RefusedCalls(balancer.connectivity, true)
                        .repeat(new Attempts(method), bodyIsIntact, () -> refuse(balancer, method)))
                .isInstanceOf(ConnectException.class);
    }

    private void callReactively(Balancer balancer, String method) {
        Attempts attempts = new Attempts(method);
        balancer.attributes.put(Attempts.ATTRIBUTE, attempts);
        Mono<Object> call = balancer.choice(method).doOnNext(ports::add).then(Mono.error(new ConnectException()));
        assertThatThrownBy(() -> new RefusedCalls(balancer.connectivity, true)
                        .repeat(attempts, () -> true, call)
                        .block())
                .hasRootCauseInstanceOf(ConnectException.class);
    }

    private Object refuse(Balancer balancer, String method) throws ConnectException {
        ports.add(balancer.choose(method));
        throw new ConnectException("refused");
    }
}
