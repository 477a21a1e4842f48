package io.gossip.spring.boot.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.Profile;
import io.gossip.serf.Query;
import io.gossip.serf.QueryResult;
import io.gossip.serf.ReceivedQuery;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.wire.Bytes;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

class GossipSubscriptionsTest {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
            .withPropertyValues("gossip.bind-port=0", "gossip.node-name=a", "gossip.seeds=")
            .withUserConfiguration(Application.class);

    private static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void applicationsListenToTheEventsOfOneName() {
        runner.run(context -> {
            Serf serf = context.getBean(Serf.class);
            serf.sendEvent("test", bytes("v0")).join();
            serf.sendEvent("deploy", bytes("v1")).join();
            List<String> deployed = context.getBean(Application.class).deployed;
            await().untilAsserted(() -> assertThat(deployed).containsExactly("v1"));
        });
    }

    @Test
    void eventsThatAFailedStartHasMissedArriveAfterTheNextOne(@TempDir Path folder) {
        try (GossipNode member = neighbour("member", "")) {
            ApplicationContextRunner restartable = runner.withPropertyValues(
                    "gossip.profile=local",
                    "gossip.seeds=" + member.advertisedAddress(),
                    "gossip.snapshot-file=" + folder.resolve("snapshot"));
            restartable
                    .withBean(FailsAfterAnEvent.class, member.serf())
                    .run(context -> assertThat(context).hasFailed());
            restartable.run(context -> {
                List<String> deployed = context.getBean(Application.class).deployed;
                await().untilAsserted(() -> assertThat(deployed).containsExactly("v1"));
            });
        }
    }

    /** An application that receives an event before it has listeners, and then does not start. */
    static class FailsAfterAnEvent {

        FailsAfterAnEvent(Serf member, GossipNode own) {
            await().until(() -> member.members().size() == 2);
            member.sendEvent("deploy", bytes("v1")).join();
            throw new IllegalStateException(
                    "thrown on purpose by " + own.serf().self().name());
        }
    }

    @Test
    void noEventIsLostIfListenersAreSlow() {
        runner.run(context -> {
            Application application = context.getBean(Application.class);
            application.pause = new CountDownLatch(1);
            List<CompletableFuture<Void>> sent = new ArrayList<>();
            for (int number = 0; number < 4_000; number++) {
                sent.add(context.getBean(Serf.class).sendEvent("deploy", bytes("v" + number)));
            }
            application.pause.countDown();
            CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new)).join();
            await().untilAsserted(() -> assertThat(application.deployed).hasSize(4_000));
        });
    }

    @Test
    void handlerBeansAnswerTheQueriesOfTheirName() {
        runner.run(context -> {
            QueryResult result = context.getBean(Serf.class)
                    .query(Query.of("load", bytes("cpu")))
                    .join();
            assertThat(result.answers()).isEqualTo(Map.of("a", bytes("cpu: low")));
        });
    }

    @Test
    void handlersRunOnTheExecutorOfTheApplicationAndMayWaitForTheNode() {
        runner.withConfiguration(AutoConfigurations.of(TaskExecutionAutoConfiguration.class))
                .withBean("nested", GossipQueryHandler.class, NestedQuery::new)
                .run(context -> {
                    Serf serf = context.getBean(Serf.class);
                    context.getBean(NestedQuery.class).serf = serf;
                    QueryResult result =
                            serf.query(Query.of("nested", Bytes.EMPTY)).join();
                    assertThat(result.answers().get("a").text())
                            .startsWith("task-")
                            .endsWith(" cpu: low");
                });
    }

    private static final class NestedQuery implements GossipQueryHandler {

        private @Nullable Serf serf;

        @Override
        public String queryName() {
            return "nested";
        }

        @Override
        public void handle(ReceivedQuery query) {
            QueryResult load = serf.query(Query.of("load", bytes("cpu"))).join();
            query.answer(bytes(Thread.currentThread().getName() + " "
                    + load.answers().get("a").text()));
        }
    }

    @Test
    void queriesAndCallsOfHandlersAreObserved() {
        List<Observation.Context> observed = new CopyOnWriteArrayList<>();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(context -> observed.add(context));
        runner.withBean(ObservationRegistry.class, () -> registry).run(context -> {
            context.getBean(Serf.class).query(Query.of("load", bytes("cpu"))).join();
            assertThat(observed)
                    .allSatisfy(observation -> assertThat(observation
                                    .getLowCardinalityKeyValue("query")
                                    .getValue())
                            .isEqualTo("load"))
                    .extracting(Observation.Context::getName)
                    .containsExactly("gossip.query.sent", "gossip.query");
        });
    }

    @Test
    void anObservationHandlerThatBlocksDelaysNoFutureOfTheNode() {
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return "gossip.query.sent".equals(context.getName());
            }

            @Override
            public void onStop(Observation.Context context) {
                blocked.complete(null);
                released.join();
            }
        });
        runner.withBean(ObservationRegistry.class, () -> registry).run(context -> {
            Serf serf = context.getBean(Serf.class);
            try {
                assertThat(serf.query(Query.of("load", bytes("cpu")))).succeedsWithin(Duration.ofSeconds(10));
                assertThat(blocked).succeedsWithin(Duration.ofSeconds(10));
                assertThat(serf.sendEvent("test", bytes("v0"))).succeedsWithin(Duration.ofSeconds(10));
            } finally {
                released.complete(null);
            }
        });
    }

    @Test
    @Tag("slow")
    void applicationsLearnThatAnotherNodeHasTheirName() {
        try (GossipNode member = neighbour("member", "");
                GossipNode twin = neighbour("a", member.advertisedAddress().toString())) {
            await().until(() -> member.serf().members().size() == 2);
            runner.withPropertyValues("gossip.profile=local", "gossip.seeds=" + member.advertisedAddress())
                    .run(context -> await().atMost(Duration.ofSeconds(20))
                            .untilAsserted(() -> assertThat(context.getBean(Application.class).conflicts)
                                    .containsExactly(new GossipNameConflictEvent("a", twin.advertisedAddress()))));
        }
    }

    private static GossipNode neighbour(String name, String seed) {
        return Gossip.builder()
                .bind("127.0.0.1", 0)
                .name(name)
                .profile(Profile.LOCAL)
                .seeds(seed.isEmpty() ? List.of() : List.of(seed))
                .start();
    }

    @Test
    void subscriptionsEndWhenTheApplicationStops() {
        runner.run(context -> {
            GossipSubscriptions subscriptions = context.getBean(GossipSubscriptions.class);
            assertThat(subscriptions.isRunning()).isTrue();
            subscriptions.stop();
            assertThat(subscriptions.isRunning()).isFalse();
            context.getBean(Serf.class).sendEvent("deploy", bytes("v2")).join();
            assertThat(context.getBean(Application.class).deployed).isEmpty();
        });
    }

    @Configuration(proxyBeanMethods = false)
    static class Application {

        final List<String> deployed = new CopyOnWriteArrayList<>();
        volatile CountDownLatch pause = new CountDownLatch(0);

        @EventListener(condition = "#event.name == 'deploy'")
        void deployed(GossipUserEvent event) throws InterruptedException {
            pause.await();
            deployed.add(event.text());
        }

        final List<GossipNameConflictEvent> conflicts = new CopyOnWriteArrayList<>();

        @EventListener
        void conflict(GossipNameConflictEvent event) {
            conflicts.add(event);
        }

        @Bean
        GossipQueryHandler load() {
            return new GossipQueryHandler() {
                @Override
                public String queryName() {
                    return "load";
                }

                @Override
                public void handle(ReceivedQuery query) {
                    query.answer(bytes(query.text() + ": low"));
                }
            };
        }
    }
}
