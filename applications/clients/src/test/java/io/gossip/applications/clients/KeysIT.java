package io.gossip.applications.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.KeyOwners;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.HttpMethod;
import org.springframework.web.client.RestClient;

/** Every API sends a call with a key to the instance that a node without Spring names as its owner. */
class KeysIT {

    private static final List<String> KEYS =
            IntStream.range(0, 12).mapToObj(Integer::toString).toList();

    @AutoClose
    private static final Cluster cluster = new Cluster();

    @AutoClose
    private final Server second = new Server("second");

    /** Spring Cloud describes calls by other code if it may retry them. The library below makes no difference. */
    static Stream<Arguments> callers() {
        return SickInstancesIT.callers();
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("callers")
    void callsGoToTheOwnerOfTheirKeyOrToItsSubstitute(Api api, Retry retry) {
        Caller caller = cluster.caller(api, retry);
        Sender sender = caller.sender(new Client(api, api.libraries().get(0)), Service.PLAIN);
        cluster.offerSecond(second, caller);

        assertThat(KEYS.stream().map(key -> sender.send(Call.withKey(key))))
                .contains("healthy", "second")
                .isEqualTo(owners());

        // Its member still offers it. A call on a connection that is just being closed may fail.
        second.close();
        await().pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(KEYS.stream().map(key -> sender.outcomeOf(Call.withKey(key))))
                        .containsOnly("healthy"));
    }

    @ParameterizedTest
    @EnumSource(names = {"WEBMVC_GATEWAY", "WEBFLUX_GATEWAY"})
    void aGatewayTakesTheKeyFromThePath(Api api) {
        Caller gateway = cluster.caller(api, Retry.NO_RETRY);
        cluster.offerSecond(second, gateway);
        RestClient user = RestClient.create("http://" + gateway.gatewayAddress());

        assertThat(KEYS.stream()
                        .map(key -> user.method(HttpMethod.GET)
                                .uri("/by-path/JDK/orders/{key}", key)
                                .retrieve()
                                .body(String.class)))
                .isEqualTo(owners());
    }

    /** A member has the name of its server. */
    private static List<String> owners() {
        KeyOwners owners = cluster.ownersAtSecond(Service.PLAIN);
        return KEYS.stream()
                .map(key -> owners.ownerOf(key).orElseThrow().member())
                .toList();
    }
}
