package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.runtime.ConfigurationException;
import io.gossip.serf.TagsTooLargeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Settings that are rejected before a socket is opened. */
class GossipBuilderTest {

    static Stream<Arguments> refused() {
        return Stream.of(
                refused("name", builder -> builder.name("")),
                refused("bind", builder -> builder.bind("localhost", 7946)),
                refused("bind", builder -> builder.bind("", 7946)),
                refused("bind", builder -> builder.bind("127.0.0.1", 65_536)),
                refused("bind", builder -> builder.bind("127.0.0.1", -1)),
                refused("advertise", builder -> builder.advertise("example.org", 0)),
                refused("advertise", builder -> builder.advertise("0.0.0.0", 0)),
                refused("advertise", builder -> builder.advertise("10.0.0.1", 70_000)),
                refused("eventExecutor", builder -> builder.eventExecutor(Runnable::run)),
                refused(
                        "eventExecutor",
                        builder -> builder.eventExecutor(task -> {
                            throw new RejectedExecutionException("shut down");
                        })),
                refused("portFallback", builder -> builder.portFallback(-1)),
                refused("seeds", builder -> builder.seeds("good", "bad:port")),
                refused("encryptionKey", builder -> builder.encryptionKey("")),
                refused("encryptionKey", builder -> builder.encryptionKey("not a key")),
                refused("encryptionKey", builder -> builder.encryptionKey(new byte[20])),
                refused("keyringFile", builder -> builder.keyringFile(Path.of("no", "such", "file"))),
                refused(
                        "keyringFile",
                        builder -> builder.encryptionKey(new byte[16]).keyringFile(Path.of("any"))),
                refused(
                        "verifyIncoming",
                        builder -> builder.encryptionKey(new byte[16]).verifyOutgoing(false)),
                refused("label", builder -> builder.label("é".repeat(128))),
                refused("compressors", builder -> builder.compressors("zstd", "lz4")),
                refused("gossipNodes", builder -> builder.memberlist(settings -> settings.gossipNodes(-1))),
                refused("eventBuffer", builder -> builder.serf(settings -> settings.eventBuffer(0))));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void rejectsAndNamesInvalidSettings(String property, UnaryOperator<GossipBuilder> change) {
        GossipBuilder builder = change.apply(Gossip.builder().bind("127.0.0.1", 0));
        assertThatThrownBy(builder::start)
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        refused -> assertThat(refused.property()).isEqualTo(property));
        assertThat(builder.startAsync()).isCompletedExceptionally();
    }

    @Test
    void adjustmentThatThrowsFailsTheFuture() {
        AssertionError failure = new AssertionError("thrown on purpose");
        GossipBuilder builder = Gossip.builder().serf(settings -> {
            throw failure;
        });
        assertThat(builder.startAsync()).isCompletedExceptionally();
        assertThatThrownBy(builder::start).isSameAs(failure);
    }

    @Test
    void appliesSerfAdjustmentsInOrder() {
        List<String> made = new ArrayList<>();
        GossipBuilder builder = Gossip.builder()
                .serf(settings -> {
                    made.add("first");
                    return settings;
                })
                .serf(settings -> {
                    made.add("second");
                    return settings.eventBuffer(0);
                });
        assertThatThrownBy(builder::start).isInstanceOf(ConfigurationException.class);
        assertThat(made).containsExactly("first", "second");
    }

    @Test
    void keepsEveryMemberlistAdjustmentAndAppliesThemInOrder() {
        List<MemberlistConfig> made = new ArrayList<>();
        Gossip.builder()
                .connected(false)
                .memberlist(settings -> settings.gossipNodes(7).maxInboundStreams(100))
                .memberlist(settings -> settings.maxInboundStreams(200))
                .serf(settings -> {
                    made.add(settings.build().memberlist());
                    return settings;
                })
                .start()
                .shutdown();
        assertThat(made.get(0).gossip().nodes()).isEqualTo(7);
        assertThat(made.get(0).input().maxInboundStreams()).isEqualTo(200);
    }

    @Test
    void refusesTagsThatAreTooLarge() {
        assertThatThrownBy(() -> Gossip.builder().tag("k", "x".repeat(600)).start())
                .isInstanceOf(TagsTooLargeException.class);
    }

    private static Arguments refused(String property, UnaryOperator<GossipBuilder> change) {
        return Arguments.of(property, change);
    }

    @Test
    void aKeyFromAVariableThatIsNotSetIsRefusedInsteadOfRunningInTheClear() {
        assertThatThrownBy(() -> Gossip.builder().encryptionKey(variableThatIsNotSet()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("encryptionKey is null");
    }

    @SuppressWarnings("NullAway") // as Java code without null checks does it
    private static String variableThatIsNotSet() {
        return System.getenv("GOSSIP_TEST_VARIABLE_THAT_IS_NOT_SET");
    }
}
