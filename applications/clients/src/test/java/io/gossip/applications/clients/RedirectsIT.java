package io.gossip.applications.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.HttpMethod;

/** A connection that is refused at the target of a redirect says nothing about the instance that has redirected. */
class RedirectsIT {

    @AutoClose
    private static final Cluster cluster = new Cluster();

    @AutoClose
    private final Server redirecting = new Server("redirecting");

    @ParameterizedTest(name = "{0}")
    @MethodSource("io.gossip.applications.clients.Client#all")
    void anInstanceThatRedirectsToAClosedPortKeepsItsShare(Client client) {
        Server target = new Server("target");
        target.close();
        Caller caller = cluster.caller(client.api(), Retry.NO_RETRY);
        Sender sender = caller.sender(client, Service.PLAIN);
        cluster.offerSecond(redirecting, caller);

        for (HttpMethod method : List.of(HttpMethod.GET, HttpMethod.POST)) {
            Supplier<Call> calls = () -> new Call(method, Body.NONE);
            redirecting.behave(exchange -> exchange.redirect(303, target.port()));
            List<Call> redirected = Stream.generate(calls).limit(2).toList();
            redirected.forEach(sender::outcomeOf);
            assertThat(redirected).anyMatch(call -> redirecting.attemptsOf(call) > 0);

            redirecting.behave(Exchange::answer);
            assertThat(Stream.generate(calls).limit(4).map(sender::send))
                    .as("%s: the answers after a redirected %s", client, method)
                    .containsExactlyInAnyOrder("healthy", "healthy", "redirecting", "redirecting");
        }
    }
}
