package io.gossip.applications.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.HttpMethod;

/** Every API calls the fallback of a service while its one instance is gone. The members stay, so only calls tell of a fault. */
class FailoverIT {

    private static final String FALLBACK = "plain-west";
    private static final String MARK = "gossip-failover";

    @AutoClose
    private static final Member here = new Member("here");

    @AutoClose
    private static final Member there = new Member("there", here.address());

    private static final Map<List<Object>, Caller> callers = new HashMap<>();

    @AutoClose
    private final Server far = new Server("far");

    private Caller caller;
    private Sender sender;

    @AfterAll
    static void stopCallers() {
        callers.values().forEach(Caller::close);
    }

    static Stream<Arguments> callers() {
        return SickInstancesIT.callers();
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("callers")
    void callsFailOverWhileTheInstanceRefusesOrIsMissingAndReturn(Api api, Retry retry) {
        start(api, retry);
        for (Call first : List.of(get(), post())) {
            offerNear().close();
            assertThat(sender.outcomeOf(first)).as("%s after a refusal", first).isEqualTo("far");
        }

        here.withdraw();
        caller.awaitInstances();
        assertThat(Stream.of(get(), post()).map(sender::outcomeOf)).containsOnly("far");

        try (Server near = offerNear()) {
            assertThat(Stream.of(get(), post()).map(sender::outcomeOf)).containsOnly(near.name());
        }
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("callers")
    void neitherAnErrorNorAPostThatMayHaveRunEverReachesTheFallback(Api api, Retry retry) {
        start(api, retry);
        try (Server near = offerNear()) {
            near.behave(Exchange::fail);
            List<Call> calls = Stream.generate(FailoverIT::get)
                    .limit(retry == Retry.NO_RETRY ? 10 : 1)
                    .toList();
            calls.forEach(sender::outcomeOf);
            assertThat(calls).allMatch(call -> near.attemptsOf(call) > 0 && far.attemptsOf(call) == 0);

            Fault.DIES_BEFORE_ANSWERING.inject(near, () -> {});
            Call post = post();
            sender.outcomeOf(post);

            assertThat(near.requestsOf(post)).hasSize(1);
            assertThat(far.attemptsOf(post)).isZero();
        }
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("callers")
    void aCallTellsTheFallbackThatItHasFailedOver(Api api, Retry retry) {
        start(api, retry);
        Call local = get();
        try (Server near = offerNear()) {
            sender.outcomeOf(local);
            assertThat(near.requestsOf(local))
                    .extracting(request -> request.header(MARK))
                    .containsExactly("");
        }

        // Or the client might still use its connection to the closed server.
        here.withdraw();
        caller.awaitInstances();
        Call away = get();
        sender.outcomeOf(away);
        assertThat(far.requestsOf(away))
                .extracting(request -> request.header(MARK))
                .containsExactly("true");
    }

    @ParameterizedTest
    @EnumSource(names = {"WEBMVC_GATEWAY", "WEBFLUX_GATEWAY"})
    void aGatewayNeverLetsACallFailOverTwice(Api api) throws Exception {
        start(api, Retry.NO_RETRY);
        here.withdraw();
        caller.awaitInstances();
        Call call = get();
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create("http://" + caller.gatewayAddress() + "/plain/JDK/orders/" + call.number()));
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

        assertThat(http.send(request.build(), BodyHandlers.ofString()).body()).isEqualTo("far");
        assertThat(http.send(request.header(MARK, "true").build(), BodyHandlers.ofString())
                        .statusCode())
                .isGreaterThanOrEqualTo(500);
        assertThat(far.attemptsOf(call)).isOne();
    }

    private void start(Api api, Retry retry) {
        caller = callers.computeIfAbsent(
                List.of(api.isReactive(), retry),
                key -> new Caller(
                        api.isReactive(), retry, here.address(), "--gossip.loadbalancer.fallbacks.plain=" + FALLBACK));
        sender = caller.sender(new Client(api, api.libraries().get(0)), Service.PLAIN);
        there.offerAs(FALLBACK, far);
        caller.awaitInstancesOf(FALLBACK, far.port());
    }

    private Server offerNear() {
        Server near = new Server("near");
        here.offer(near);
        caller.awaitInstances(near.port());
        return near;
    }

    private static Call get() {
        return new Call(HttpMethod.GET, Body.NONE);
    }

    private static Call post() {
        return new Call(HttpMethod.POST, Body.BYTES);
    }
}
