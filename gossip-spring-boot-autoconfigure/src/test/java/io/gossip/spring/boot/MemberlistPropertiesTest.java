package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.gossip.GossipNode;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.runtime.ConfigurationException;
import io.gossip.serf.Serf;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class MemberlistPropertiesTest {

    private static final String PREFIX = "gossip.memberlist.";

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
            .withPropertyValues("gossip.bind-port=0", "gossip.seeds=")
            .withBean(GossipBuilderCustomizer.class, () -> builder -> builder.connected(false));

    @Test
    void eachPropertyReachesTheNode() {
        assertThat(
                        timers(
                                config(
                                        "probe-interval=2s probe-timeout=1500 suspicion-multiplier=7 gossip-interval=300ms push-pull-interval=2m packet-size=2KB")))
                .containsExactly(
                        Duration.ofSeconds(2),
                        Duration.ofMillis(1500),
                        7,
                        Duration.ofMillis(300),
                        Duration.ofMinutes(2),
                        2048);
    }

    @Test
    void whatIsNotSetComesFromTheProfile() {
        assertThat(timers(config("")))
                .isEqualTo(timers(MemberlistConfig.lan("a").build()));
        assertThat(timers(config("gossip.profile=local")))
                .isEqualTo(timers(MemberlistConfig.local("a").build()));
        assertThat(timers(config("gossip.profile=wan probe-timeout=4s")))
                .isEqualTo(timers(MemberlistConfig.wan("a")
                        .probeTimeout(Duration.ofSeconds(4))
                        .build()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "GOSSIP_MEMBERLIST_PROBE_INTERVAL|2s|GOSSIP_MEMBERLIST_PACKET_SIZE|1300",
                "GOSSIP_MEMBERLIST_PROBEINTERVAL|2000|GOSSIP_MEMBERLIST_PACKETSIZE|1300B",
                "GOSSIP_MEMBERLIST_PROBE_INTERVAL| 2s |GOSSIP_MEMBERLIST_PACKET_SIZE| 1300 ",
                "GOSSIP_MEMBERLIST_PROBE_INTERVAL|\"PT2S\"|GOSSIP_MEMBERLIST_PACKET_SIZE|'1300'"
            })
    void variablesInAnySpellingGiveTheSameValues(String intervalName, String interval, String sizeName, String size) {
        Map<String, Object> variables = Map.of(
                intervalName,
                interval,
                sizeName,
                size,
                "GOSSIP_MEMBERLIST_PROBE_TIMEOUT",
                "",
                "GOSSIP_MEMBERLIST_GOSSIP_INTERVAL",
                " ",
                "GOSSIP_MEMBERLIST_SUSPICION_MULTIPLIER",
                "\"\"");

        runner.withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables)))
                .run(context -> {
                    assertThat(timers(context.getBean(Serf.class).config().memberlist()))
                            .isEqualTo(timers(MemberlistConfig.lan("a")
                                    .probeInterval(Duration.ofSeconds(2))
                                    .packetSize(1300)
                                    .build()));
                    assertThat(MemberlistProperties.of(Binder.get(context.getEnvironment())))
                            .as("before the context exists")
                            .isEqualTo(context.getBean(MemberlistProperties.class));
                });
    }

    @Test
    void aCustomizerHasTheLastWord() {
        runner.withPropertyValues(PREFIX + "suspicionMultiplier=7", PREFIX + "packetSize=1300")
                .withBean(
                        "own",
                        GossipBuilderCustomizer.class,
                        () -> builder -> builder.memberlist(settings -> settings.suspicionMultiplier(9)))
                .run(context -> assertThat(
                                timers(context.getBean(Serf.class).config().memberlist()))
                        .isEqualTo(timers(MemberlistConfig.lan("a")
                                .suspicionMultiplier(9)
                                .packetSize(1300)
                                .build())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "probe-interval=100ms probe-timeout=50ms suspicion-multiplier=1 gossip-interval=50ms push-pull-interval=1s packet-size=1200",
                "probe-interval=1m probe-timeout=59s suspicion-multiplier=100 gossip-interval=5s push-pull-interval=10m packet-size=9000"
            })
    void theEndsOfTheRangesStartANode(String properties) {
        assertThatNoException().isThrownBy(() -> config(properties));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        probe-interval=5 | probe-interval is 5ms, but must be 100ms to 1m
        probe-interval=0 | probe-interval is 0s, but must be 100ms to 1m
        probe-interval=61s | probe-interval is 61s, but must be 100ms to 1m
        probe-timeout=49ms | probe-timeout is 49ms, but must be 50ms to 1m
        probe-timeout=-1500us | probe-timeout is -1.5ms, but must be 50ms to 1m
        suspicion-multiplier=0 | suspicion-multiplier is 0, but must be 1 to 100
        suspicion-multiplier=101 | suspicion-multiplier is 101, but must be 1 to 100
        gossip-interval=1 | gossip-interval is 1ms, but must be 50ms to 5s
        gossip-interval=5001 | gossip-interval is 5001ms, but must be 50ms to 5s
        push-pull-interval=60 | push-pull-interval is 60ms, but must be 1s to 10m
        push-pull-interval=1h | push-pull-interval is 60m, but must be 1s to 10m
        push-pull-interval=61s gossip.ssl.bundle=a | push-pull-interval is 61s, but must be 1s to 1m if gossip.ssl.bundle is set
        packet-size=1199 | packet-size is 1199, but must be 1200 to 9000 bytes
        packet-size=4GB | packet-size is 4294967296, but must be 1200 to 9000 bytes
        probe-timeout=2s | probe-timeout is 2s, but must be shorter than gossip.memberlist.probe-interval, which is 1s in the profile lan
        probe-timeout=3s probe-interval=2s | probe-timeout is 3s, but must be shorter than gossip.memberlist.probe-interval, which is 2s
        probe-interval=3s gossip.profile=wan | probe-interval is 3s, but must be longer than gossip.memberlist.probe-timeout, which is 3s in the profile wan
        """)
    void aValueThatCannotWorkStopsTheStartAndTheEarlyLookUp(String properties, String message) {
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> config(properties))
                .withMessage(PREFIX + message);
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> EarlyLookup.members(binder(properties + " gossip.seeds=")))
                .withMessage(PREFIX + message);
    }

    @Test
    void aPacketThatIsTooSmallForASignatureIsReportedByItsProperty() {
        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> NodeSettings.namingProperties(GossipProperties.of(binder("")), () -> {
                    throw new ConfigurationException("packetSize", 1200, "at least 1250");
                }))
                .withMessage(PREFIX + "packet-size is 1200, but must be at least 1250");
    }

    private static List<Object> timers(MemberlistConfig config) {
        return List.of(
                config.probing().interval(),
                config.probing().timeout(),
                config.suspicion().multiplier(),
                config.gossip().interval(),
                config.streams().pushPullInterval(),
                config.gossip().packetSize());
    }

    /** Starts a node without sockets. */
    private static MemberlistConfig config(String properties) {
        Binder binder = binder(properties);
        GossipNode node = NodeSettings.of(GossipProperties.of(binder), MemberlistProperties.of(binder), null)
                .node(bundle -> NodeCertificate.of(bundle, binder))
                .connected(false)
                .start();
        try {
            return node.serf().config().memberlist();
        } finally {
            node.shutdown();
        }
    }

    /** The names of the timers lack their prefix. */
    private static Binder binder(String properties) {
        Map<String, String> map = new HashMap<>();
        for (String property : properties.split(" ", -1)) {
            if (!property.isEmpty()) {
                String[] parts = property.split("=", 2);
                map.put(property.startsWith("gossip.") ? parts[0] : PREFIX + parts[0], parts[1]);
            }
        }
        return new Binder(new MapConfigurationPropertySource(map));
    }
}
