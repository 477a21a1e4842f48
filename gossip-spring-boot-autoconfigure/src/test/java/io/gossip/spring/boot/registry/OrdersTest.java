package io.gossip.spring.boot.registry;

import static io.gossip.spring.boot.internal.order.OrderReport.ResultKind.DONE;
import static io.gossip.spring.boot.internal.order.OrderReport.ResultKind.NOT_CONFIRMED;
import static io.gossip.spring.boot.internal.order.OrderReport.ResultKind.REFUSED;
import static io.gossip.spring.boot.internal.order.OrderReport.ResultKind.TOO_OLD;
import static io.gossip.spring.boot.internal.order.OrderReport.ResultKind.UNKNOWN;
import static io.gossip.spring.boot.internal.order.ServiceChange.NewStatus.DOWN;
import static io.gossip.spring.boot.internal.order.ServiceChange.NewStatus.OUT_OF_SERVICE;
import static io.gossip.spring.boot.internal.order.ServiceChange.NewStatus.UP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.gossip.GossipNode;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.ServiceRegistration;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.serf.Query;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.internal.order.OrderMessage;
import io.gossip.spring.boot.internal.order.OrderReport;
import io.gossip.spring.boot.internal.order.OrderReport.NodeResult;
import io.gossip.spring.boot.internal.order.OrderReport.ResultKind;
import io.gossip.spring.boot.internal.order.OrderSender;
import io.gossip.spring.boot.internal.order.ServiceChange;
import io.gossip.spring.boot.internal.order.ServiceChange.NewWeight;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sender and the handler of orders, on real nodes in virtual time. */
class OrdersTest {

    private final VirtualTime time = new VirtualTime();
    private final Random random = new Random(1);
    private final VirtualNetwork network = new VirtualNetwork(time, random);
    private int hosts;

    private final Host console = new Host("console");
    private final Host a = new Host("a").offering("billing");
    private final Host b = new Host("b").offering("billing");

    @Test
    void anInstanceGoesOutOfServiceAndComesBack() {
        assertThat(kinds(order(" a , a,", OUT_OF_SERVICE))).containsExactly(DONE);
        assertThat(b.listed()).containsExactly("b");

        assertThat(order("a", UP).toMap())
                .isEqualTo(Map.of("succeeded", true, "nodes", Map.of("a", Map.of("result", "done"))));
        assertThat(b.listed()).containsExactly("a", "b");
    }

    @Test
    void aMemberObeysItsOwnOrder() {
        assertThat(kinds(finish(a.send("a", DOWN)))).containsExactly(DONE);
        assertThat(b.listed()).containsExactly("b");
    }

    @Test
    void theAnswerToAWeightSaysWhichCallersFollowIt() {
        assertThat(order("a", new NewWeight(0)).nodes().get("a").detail()).contains("use-weights");
        assertThat(b.serf.member("a").orElseThrow().tags()).containsEntry("weight", "0");
    }

    @Test
    void anOrderDoesNotOfferAnInstanceThatIsNotReady() {
        a.registry.acceptsTraffic(false);

        assertThat(order("a", UP).nodes().get("a").detail()).contains("until it is ready");
        assertThat(b.listed()).containsExactly("b");
    }

    @Test
    void aMisspelledNameChangesNothingAtAll() {
        OrderReport report = finish(console.send("a,B", OUT_OF_SERVICE));
        time.advance(Duration.ofSeconds(5));

        assertThat(kinds(report)).containsExactly(REFUSED, UNKNOWN);
        assertThat(report.error()).contains("nothing has changed");
        assertThat(b.listed()).containsExactly("a", "b");
    }

    @Test
    void aNameWithACommaMeansThatMemberAndNoOthers() {
        new Host("a, b").offering("billing");

        assertThat(kinds(order("a, b", DOWN))).containsExactly(DONE);
        assertThat(b.listed()).containsExactly("a", "b");
    }

    @Test
    void emptyingAServiceNeedsForceAlsoInTwoSteps() {
        assertThat(order("a,b", DOWN).error()).contains("'billing'", "force");
        assertThat(kinds(order("a", DOWN))).containsExactly(DONE);
        assertThat(kinds(order("b", OUT_OF_SERVICE))).containsExactly(REFUSED);
        assertThat(b.listed()).containsExactly("b");

        assertThat(kinds(finish(console.send("b", DOWN)))).containsExactly(DONE);
        assertThat(b.listed()).isEmpty();
    }

    @Test
    void neitherACanaryNorASuspectCountsAsARemainingInstance() {
        Host canary = new Host("canary").offering("billing");
        canary.registry.report(canary.service, Map.of(SelfReport.HINTED_ONLY, "true"));
        b.transport.eventLoop().pause();
        time.advanceUntil(() -> console.serf.member("b").orElseThrow().suspected(), Duration.ofMinutes(1));

        assertThat(console.listed()).containsExactly("a", "b", "canary");
        assertThat(kinds(order("a", DOWN))).containsExactly(REFUSED);
    }

    @Test
    void theAnswerSaysForEachNameWhatHappened() {
        new Host("old").offering("billing").handler.stop();
        Host script = new Host("script");
        script.handler.stop();
        script.serf.onQuery(OrderMessage.QUERY, query -> query.answer(Bytes.of("done".getBytes(UTF_8))));
        new Host("two").offering("billing").offering("admin");
        b.transport.eventLoop().pause();

        OrderReport report = finish(console.send("a,b,old,script,two,console", DOWN));

        assertThat(kinds(report)).containsExactly(DONE, NOT_CONFIRMED, TOO_OLD, TOO_OLD, REFUSED, REFUSED);
        assertThat(report.succeeded()).isFalse();
        assertThat(report.nodes().get("two").detail()).contains("several services");
        assertThat(report.nodes().get("console").detail()).contains("no service");
        assertThat(report.nodes().get("b").detail()).contains("stays as it is");
        b.transport.eventLoop().resume();
        time.advance(Duration.ofSeconds(10));
        assertThat(b.listed()).containsExactly("b", "old", "two");
    }

    @Test
    void anInstanceThatFreezesDuringAnOrderMayStillObey() {
        freezeBeforeTheOrder(a);
        assertThat(order("a", DOWN).nodes().get("a").detail()).contains("may still apply");

        a.transport.eventLoop().resume();
        time.advance(Duration.ofSeconds(10));

        assertThat(a.listed()).containsExactly("b");
    }

    @Test
    void aLateOrderDoesNotUndoAChangeAtTheInstanceItself() {
        freezeBeforeTheOrder(a);
        assertThat(kinds(order("a", DOWN))).containsExactly(NOT_CONFIRMED);

        a.registry.setStatus(a.service, "UP");
        a.transport.eventLoop().resume();
        time.advance(Duration.ofSeconds(10));

        assertThat(a.listed()).containsExactly("a", "b");
    }

    private void freezeBeforeTheOrder(Host target) {
        console.serf.observeQueries(query -> {
            if (query.payload().text().startsWith(OrderMessage.SET)) {
                target.transport.eventLoop().pause();
            }
            return (result, failure) -> {};
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "set", "set R status GONE", "set R weight -1", "set R port 1", "set R status DOWN 1"})
    void aMalformedOrderIsRefused(String text) {
        Bytes payload = Bytes.of(text.replace("R", a.registry.revision()).getBytes(UTF_8));

        var result =
                finish(console.serf.query(Query.of(OrderMessage.QUERY, payload).toNodes("a")));

        assertThat(result.answers().get("a").text()).isEqualTo("refused it does not understand the order");
        assertThat(a.listed()).containsExactly("a", "b");
    }

    @Test
    void thirtyMembersKnowOfEachOrderOneSecondAfterItsAnswerAlthoughPacketsAreLost() {
        List<Host> others = moreInstances(27);
        network.setLoss(0.05);

        for (int round = 0; round < 40; round++) {
            boolean up = round % 2 == 1;
            assertThat(kinds(order("a", up ? UP : DOWN))).containsExactly(DONE);
            time.advance(Duration.ofSeconds(1));
            assertThat(others).allMatch(other -> other.listed().contains("a") == up);
        }
    }

    @Test
    @Tag("slow")
    void oneOrderReachesAHundredInstances() {
        String names = moreInstances(100).stream().map(host -> host.name).collect(Collectors.joining(","));

        for (ServiceChange change : List.of(DOWN, UP, DOWN, UP, DOWN)) {
            assertThat(kinds(order(names, change))).hasSize(100).containsOnly(DONE);
        }
        assertThat(b.listed()).containsExactly("a", "b");
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("orders.seeds", 20));
    }

    /** Each order has a higher weight than the one before, so an older one that takes effect lowers the weight. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aLateOrRecordedOrderNeverUndoesANewerOne(int seed) {
        random.setSeed(seed);
        List<Query> recorded = new ArrayList<>();
        List<Host> senders = List.of(console, b);
        senders.forEach(sender -> sender.serf.observeQueries(query -> {
            recorded.add(query);
            return (result, failure) -> {};
        }));
        Host replayer = new Host("replayer");
        List<Integer> weights = new ArrayList<>(List.of(0));
        time.onStep(loop -> {
            String weight = a.service.getMetadata().get("weight");
            if (weight != null && Integer.parseInt(weight) != weights.get(weights.size() - 1)) {
                weights.add(Integer.parseInt(weight));
            }
        });
        network.setDuplication(0.2);

        for (int weight = 1; weight <= 30; weight++) {
            network.setJitter(Duration.ofMillis(random.nextInt(4) == 0 ? random.nextInt(12_000) : 50));
            network.setLoss(random.nextDouble(0.2));
            if (random.nextInt(5) == 0) {
                var loop = a.transport.eventLoop();
                time.after(Duration.ofMillis(random.nextInt(100)), loop::pause);
                time.after(Duration.ofMillis(random.nextInt(100, 20_000)), loop::resume);
            }
            if (finish(senders.get(random.nextInt(2)).send("a", new NewWeight(weight)))
                    .succeeded()) {
                assertThat(weights).endsWith(weight);
            }
            if (random.nextInt(6) == 0) {
                a.restart();
            }
            // As new queries, so that the node does not drop them as duplicates.
            random.ints(5, 0, recorded.size()).forEach(index -> replayer.serf.query(recorded.get(index)));
            time.advance(Duration.ofMillis(random.nextInt(5_000)));
        }

        assertThat(weights).hasSizeGreaterThan(2).isSorted();
    }

    private List<Host> moreInstances(int count) {
        List<Host> more = IntStream.range(0, count)
                .mapToObj(number -> new Host("more-" + number).offering("billing"))
                .toList();
        time.advance(Duration.ofSeconds(10));
        return more;
    }

    private OrderReport order(String nodes, ServiceChange change) {
        return finish(new OrderSender(console.serf).send(nodes, change, false));
    }

    private <T> T finish(CompletableFuture<T> future) {
        assertThat(time.advanceUntil(future::isDone, Duration.ofMinutes(1))).isTrue();
        return future.join();
    }

    private static List<ResultKind> kinds(OrderReport report) {
        return report.nodes().values().stream().map(NodeResult::kind).toList();
    }

    private final class Host {

        private final String name;
        private final String address = "10.0.0." + ++hosts;
        private VirtualTransport transport;
        private Serf serf;
        private GossipServiceRegistry registry;
        private OrderHandler handler;
        private GossipRegistration service;

        Host(String name) {
            this.name = name;
            start();
        }

        private void start() {
            transport = network.bind(address, 7946);
            serf = finish(Serf.start(
                    SerfConfig.builder(MemberlistConfig.lan(name)
                                    .seeds(List.of("10.0.0.1"))
                                    .build())
                            .build(),
                    new Environment(
                            transport.eventLoop(), transport, network.resolver(), random, random, time.dispatcher()),
                    MemberlistMetrics.NONE,
                    List.of()));
            registry = new GossipServiceRegistry(serf, Map.of());
            handler = new OrderHandler(serf, registry);
            time.advance(Duration.ofMillis(100));
        }

        void restart() {
            network.kill(transport.localAddress());
            transport.eventLoop().stop();
            start();
            offering("billing");
        }

        Host offering(String serviceName) {
            GossipNode node = mock();
            when(node.serf()).thenReturn(serf);
            service = new GossipRegistration(node, new ServiceRegistration(serviceName, 80, false, address, Map.of()));
            registry.register(service);
            time.advance(Duration.ofMillis(100));
            return this;
        }

        /** With force. */
        CompletableFuture<OrderReport> send(String nodes, ServiceChange change) {
            return new OrderSender(serf).send(nodes, change, true);
        }

        List<String> listed() {
            return new ServiceCatalog(serf)
                    .instances("billing").stream()
                            .map(ServiceInstance::member)
                            .sorted()
                            .toList();
        }
    }
}
