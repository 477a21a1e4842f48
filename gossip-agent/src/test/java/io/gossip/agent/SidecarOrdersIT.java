package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.discovery.ServiceTags;
import io.gossip.serf.MemberEvent;
import io.gossip.spring.boot.internal.order.OrderReport;
import io.gossip.spring.boot.internal.order.OrderSender;
import io.gossip.spring.boot.internal.order.ServiceChange.NewStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** A sidecar offers its process while the check passes and the operator's status is {@code UP}. */
@Tag("slow")
class SidecarOrdersIT {

    private final AtomicBoolean wasOffered = new AtomicBoolean();
    private final GossipNode console = Gossip.builder()
            .bind("127.0.0.1", 0)
            .onEvent(event -> {
                if (event instanceof MemberEvent change
                        && change.member().tags().containsKey(ServiceTags.SERVICE)) {
                    wasOffered.set(true);
                }
            })
            .start();
    private final AtomicInteger checks = new AtomicInteger();
    private volatile IntPredicate passes;
    private HttpServer process;
    private ConfigurableApplicationContext sidecar;

    @AfterEach
    void stop() {
        sidecar.close();
        process.stop(0);
        console.shutdown();
    }

    @Test
    void aFlappingCheckUndoesNeitherTheInitialStatusNorAnOrder() throws IOException {
        start(check -> check % 2 == 0, "--gossip.registration.initial-status=OUT_OF_SERVICE");
        assertStaysWithdrawn();
        order(NewStatus.UP);
        await().untilTrue(wasOffered);

        order(NewStatus.OUT_OF_SERVICE);
        await().until(() -> console.catalog().services().isEmpty());
        wasOffered.set(false);

        assertStaysWithdrawn();
    }

    @Test
    void neitherTheStartNorAnOrderOffersAProcessWhoseCheckFails() throws IOException {
        start(check -> false, "--server.port=0");

        assertThat(order(NewStatus.UP)).contains("until it is ready");
        assertStaysWithdrawn();
        assertThat(console.serf()
                        .callReports()
                        .ask(List.of("sidecar"))
                        .join()
                        .get("sidecar")
                        .ready())
                .as("what it tells the cluster page")
                .isFalse();

        passes = check -> true;
        await().untilTrue(wasOffered);
    }

    private void assertStaysWithdrawn() {
        int enough = checks.get() + 10;
        await().atMost(Duration.ofMinutes(1)).until(() -> checks.get() > enough);
        assertThat(wasOffered).isFalse();
    }

    private String order(NewStatus status) {
        OrderReport report =
                new OrderSender(console.serf()).send("sidecar", status, true).join();
        assertThat(report).matches(OrderReport::succeeded);
        return report.nodes().get("sidecar").detail();
    }

    private void start(IntPredicate firstResults, String option) throws IOException {
        passes = firstResults;
        process = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        process.createContext("/", exchange -> {
            exchange.sendResponseHeaders(passes.test(checks.incrementAndGet()) ? 204 : 503, -1);
            exchange.close();
        });
        process.start();
        sidecar = GossipAgent.application()
                .run(
                        option,
                        "--gossip.bind-port=0",
                        "--gossip.seeds=" + console.advertisedAddress(),
                        "--gossip.node-name=sidecar",
                        "--gossip.registration.service-name=files",
                        "--gossip.agent.check-interval=100ms",
                        "--gossip.agent.check=http://127.0.0.1:"
                                + process.getAddress().getPort() + "/");
        await().until(() -> console.serf().member("sidecar").isPresent());
    }
}
