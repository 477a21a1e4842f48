package io.gossip.spring.boot.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.runtime.Subscription;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.GossipBuilderCustomizer;
import io.gossip.spring.boot.internal.node.NodeSupervisor;
import io.gossip.spring.boot.test.VirtualMembers;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.cloud.bus.BusAutoConfiguration;
import org.springframework.cloud.bus.PathServiceMatcherAutoConfiguration;
import org.springframework.cloud.bus.endpoint.RefreshBusEndpoint;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.cloud.bus.event.PathDestinationFactory;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.jackson.BusJacksonAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import tools.jackson.databind.json.JsonMapper;

/** An application that publishes on the bus in its tests, which have no key. */
@DirtiesContext // a cached context would stay in gRPC's global registry
@SpringBootTest(
        classes = BusPublishingTest.Shop.class,
        webEnvironment = WebEnvironment.NONE,
        properties = {"spring.main.banner-mode=off", "spring.cloud.bus.id=shop:1"})
class BusPublishingTest {

    /** Less than the time for which a sender waits for members. */
    private static final Duration NO_WAIT = Duration.ofSeconds(4);

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        GossipAutoConfiguration.class,
        GossipBusAutoConfiguration.class,
        BusAutoConfiguration.class,
        BusJacksonAutoConfiguration.class,
        PathServiceMatcherAutoConfiguration.class
    })
    static class Shop {

        private final List<String> refreshedBy = new CopyOnWriteArrayList<>();

        @EventListener
        void refresh(RefreshRemoteApplicationEvent event) {
            refreshedBy.add(event.getOriginService());
        }
    }

    static final class LargePackets implements GossipBuilderCustomizer {

        @Override
        public void customize(GossipBuilder builder) {
            builder.memberlist(settings -> settings.packetSize(65_000));
        }
    }

    @Autowired
    ApplicationContext context;

    @Autowired
    VirtualMembers members;

    private final List<String> atMember = new CopyOnWriteArrayList<>();

    @Test
    void virtualMembersExchangeEventsWithTheApplication() {
        Serf member = addMember();

        context.publishEvent(change("debug"));
        await().until(() -> !atMember.isEmpty());
        assertThat(atMember.get(0)).contains("\"level\":\"debug\"");

        RemoteApplicationEvent refresh = new RefreshRemoteApplicationEvent("test", "billing:1", () -> "**");
        member.sendEvent("springCloudBus", Bytes.of(JsonMapper.shared().writeValueAsBytes(refresh)));
        await().until(() -> context.getBean(Shop.class).refreshedBy.contains("billing:1"));
    }

    @Test
    void publishingDoesNotWaitForAMemberThatIsSilent() {
        Serf member = addMember();
        members.suspect(member);

        assertTimeout(NO_WAIT, () -> context.publishEvent(change("debug")));

        members.recover(member);
        await().until(() -> atMember.size() == 1);
    }

    @Test
    void theCallOfAnEndpointFailsWhileTheEmergencyFileStopsTheNode() {
        GossipBusBridge stopped =
                new GossipBusBridge(context.getBean(Serf.class), "bus", null, null, () -> true, () -> true);
        RefreshBusEndpoint endpoint = new RefreshBusEndpoint(context, "shop:1", new PathDestinationFactory());

        assertThatIllegalStateException()
                .isThrownBy(() -> stopped.send(new RefreshRemoteApplicationEvent(endpoint, "shop:1", () -> "**")))
                .withMessage(NodeSupervisor.STOPPED_MESSAGE);
    }

    @Test
    void theCallOfAnEndpointWaitsForAllMembers() {
        Serf member = addMember();
        members.suspect(member);

        assertThatItWaitsFor(
                member, new RefreshBusEndpoint(context, "shop:1", new PathDestinationFactory())::busRefresh);
    }

    @Test
    @Tag("slow")
    void theCallOfAnEndpointSucceedsWithAWarningThatNamesAFrozenMember() {
        Serf frozen = addMember();
        members.suspect(frozen);

        assertThat(warningOf(new RefreshBusEndpoint(context, "shop:1", new PathDestinationFactory())::busRefresh))
                .contains("has not been confirmed by " + frozen.self().name() + " within 5 s");

        assertThat(atMember).isEmpty();
        members.recover(frozen);
        await().until(() -> atMember.size() == 1);
    }

    @Test
    void closingWaitsUntilAllMembersHaveWhatWasPublished() {
        Serf member = addMember();
        members.suspect(member);
        context.publishEvent(change("debug"));

        assertThatItWaitsFor(member, context.getBean(GossipBusBridge.class)::destroy);
    }

    @Test
    void anEventOfAnySizeEitherArrivesOrIsRejected() {
        assertThatEachArrivesOrIsRejected(context, 1100);
    }

    @Test
    @DirtiesContext
    void anEventThatTheNodeCannotSendIsLogged() {
        context.getBean(GossipNode.class).shutdown();

        assertThat(warningOf(() -> context.publishEvent(change("secret"))))
                .startsWith("The event was not sent to all members")
                .doesNotContain("secret");
    }

    private static String warningOf(Runnable action) {
        Logger logger = (Logger) LoggerFactory.getLogger(GossipBusBridge.class.getPackageName());
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.WARN);
        try {
            action.run();
            await().until(() -> !lines.list.isEmpty());
            return lines.list.get(0).getFormattedMessage();
        } finally {
            logger.setLevel(null);
            logger.detachAppender(lines);
        }
    }

    @Nested
    @TestPropertySource(properties = {"gossip.label=shop", "gossip.encryption.key=MDEyMzQ1Njc4OWFiY2RlZg=="})
    @Import(LargePackets.class)
    class WithLargePackets {

        @Test
        void anEventOfAnySizeEitherArrivesOrIsRejected(@Autowired ApplicationContext shop) {
            assertThatEachArrivesOrIsRejected(shop, 8900);
        }
    }

    @Nested
    @TestPropertySource(properties = {"gossip.seeds=", "gossip.enabled=true", "gossip.bind-port=0"})
    @DirtiesContext
    class WithSockets {

        @Test
        void theBusNeedsAKey(@Autowired ApplicationContext shop) {
            assertThatThrownBy(() -> shop.publishEvent(change("debug"))).hasMessageContaining("gossip.encryption.key");
        }
    }

    private Serf addMember() {
        Serf member = members.add("billing", "http://10.0.0.1:8080");
        Subscription unused = member.onEvent(event -> atMember.add(event.text()));
        return member;
    }

    private void assertThatItWaitsFor(Serf suspected, Runnable action) {
        Thread caller = new Thread(action);
        caller.start();
        await().until(() -> caller.getState() == Thread.State.TIMED_WAITING);

        members.recover(suspected);

        await().atMost(NO_WAIT).until(() -> !caller.isAlive());
        await().until(() -> atMember.size() == 1);
    }

    /** Publishes larger and larger events until one is rejected. */
    private static void assertThatEachArrivesOrIsRejected(ApplicationContext shop, int shortest) {
        List<Bytes> arrived = new CopyOnWriteArrayList<>();
        Subscription listener = shop.getBean(Serf.class).onEvent(event -> arrived.add(event.payload()));
        try (listener) {
            int accepted = -1;
            Throwable rejection = null;
            while (rejection == null && accepted < 300) {
                RemoteApplicationEvent event = change("x".repeat(shortest + ++accepted));
                rejection = catchThrowable(() -> shop.publishEvent(event));
            }

            assertThat(rejection).hasMessageContaining("do not fit into a packet");
            int expected = accepted;
            assertThat(expected).isPositive();
            await().until(() -> arrived.size() == expected);
        }
    }

    private static RemoteApplicationEvent change(String level) {
        return new EnvironmentChangeRemoteApplicationEvent("test", "shop:1", () -> "**", Map.of("level", level));
    }
}
