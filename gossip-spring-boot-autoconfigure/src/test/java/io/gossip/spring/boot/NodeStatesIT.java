package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.serf.SerfState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;

/** What each kind of run does with its node, seen from outside. A cell says whether the node has its sockets. */
@Tag("slow")
class NodeStatesIT {

    private static final String EXIT = DefaultLifecycleProcessor.EXIT_PROPERTY_NAME;
    private static final String CHECKPOINT = DefaultLifecycleProcessor.CHECKPOINT_PROPERTY_NAME;
    private static final String STOP = "{ \"node\": \"stopped\" }";

    /** Longer than it takes to read the emergency file and to act on it. */
    private static final Duration REACTION = Duration.ofMillis(2500);

    @TempDir
    private Path folder;

    private final BreakableNode faults = new BreakableNode();

    @AutoClose
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    @AutoClose
    private final ServerSocket silentAgent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    private GossipNode node;
    private String whenCreated;

    NodeStatesIT() throws IOException {}

    /** The class reads the properties once, so that this JVM neither exits nor takes a checkpoint. */
    @BeforeAll
    static void loadTheLifecycleProcessor() {
        new DefaultLifecycleProcessor();
    }

    @AfterEach
    void cleanUp() {
        List.of(EXIT, CHECKPOINT).forEach(property -> SpringProperties.setProperty(property, null));
        if (node != null) {
            node.shutdown();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            # kind of run | created | started | stopped | restarted | emergency | its end | broken   | closed
            member        | on      | on      | off     | on        | off       | on      | replaced | SHUTDOWN
            remote caller | on      | on      | off     | on        | off       | on      | replaced | SHUTDOWN
            checkpoint    | off     | on      | off     | on        | off       | on      | replaced | SHUTDOWN
            in emergency  | off     | off     | off     | off       | off       | on      | replaced | SHUTDOWN
            own node      | on      | on      | off     | on        | off       | on      | replaced | LEFT
            test          | off     | off     | off     | off       | off       | off     | -        | SHUTDOWN
            training run  | off     | -       | -       | -         | -         | -       | -        | SHUTDOWN
            """)
    void theNodeFollowsTheTable(
            String kind,
            String created,
            String started,
            String stopped,
            String restarted,
            String emergency,
            String afterEmergency,
            String broken,
            SerfState closed)
            throws IOException {
        prepare(kind);
        context.refresh();
        assertThat(whenCreated).as("created").isEqualTo(created);

        if (started != null) {
            assertThat(sockets()).as("started").isEqualTo(started);
            context.stop();
            assertThat(sockets()).as("stopped").isEqualTo(stopped);
            context.start();
            assertThat(sockets()).as("restarted").isEqualTo(restarted);

            Files.writeString(file(), STOP);
            awaitSockets("emergency", restarted, emergency);
            Files.delete(file());
            awaitSockets("its end", emergency, afterEmergency);
        }
        if (broken != null) {
            int attempts = faults.attempts();
            faults.runOutOfMemory();
            await(broken)
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> faults.attempts() > attempts
                            && sockets().equals("on")
                            && node.failure().isEmpty());
        }

        context.close();
        assertThat(node.serf().state()).as("closed").isEqualTo(closed);
    }

    private void prepare(String kind) throws IOException {
        TestPropertyValues.of("gossip.bind-port=0", "gossip.seeds=", "gossip.emergency-file=" + file())
                .applyTo(context);
        switch (kind) {
            case "member" -> {}
            case "remote caller" ->
                TestPropertyValues.of("gossip.remote.urls=https://127.0.0.1:" + silentAgent.getLocalPort())
                        .applyTo(context);
            case "checkpoint" -> SpringProperties.setProperty(CHECKPOINT, "onRefresh");
            case "in emergency" -> Files.writeString(file(), STOP);
            case "own node" ->
                context.registerBean(GossipNode.class, this::ownNode, bean -> bean.setDestroyMethodName(""));
            case "test" ->
                context.registerBean(GossipBuilderCustomizer.class, () -> builder -> builder.connected(false));
            case "training run" -> {
                SpringProperties.setProperty(EXIT, "onRefresh");
                context.registerBean("lifecycleProcessor", StartsNothing.class, StartsNothing::new);
            }
            default -> throw new IllegalArgumentException(kind);
        }
        context.registerBean(BreakableNode.class, () -> faults);
        context.registerBean(SmartInitializingSingleton.class, () -> () -> {
            node = context.getBean(GossipNode.class);
            whenCreated = sockets();
        });
        context.register(GossipAutoConfiguration.class);
    }

    private GossipNode ownNode() {
        GossipBuilder builder = Gossip.builder().bind("127.0.0.1", 0).joinLocalNodes(false);
        faults.customize(builder);
        return builder.start();
    }

    private void awaitSockets(String column, String before, String expected) {
        await(column)
                .during(before.equals(expected) ? REACTION : Duration.ZERO)
                .atMost(Duration.ofMinutes(1))
                .until(() -> sockets().equals(expected));
    }

    private String sockets() {
        return node.isConnected() ? "on" : "off";
    }

    private Path file() {
        return folder.resolve("emergency.json");
    }

    /** A JVM that exits on refresh starts no bean. {@code TrainingRunIT} has one that really exits. */
    private static final class StartsNothing extends DefaultLifecycleProcessor {

        @Override
        public void onRefresh() {}
    }
}
