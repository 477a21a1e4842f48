package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class NodeSettingsTest {

    private static final MemberlistProperties NO_TIMERS = MemberlistProperties.of(new Binder(List.of()));

    @Test
    void listensOnLoopbackAndJoinsLocalNodesByDefault() {
        NodeSettings settings = settings();

        assertThat(settings.bindHost()).isEqualTo("127.0.0.1");
        assertThat(settings.bindPort()).isEqualTo(7946);
        assertThat(settings.portFallback()).as("any port will do").isEqualTo(65_535 - 7946);
        assertThat(settings.seeds()).isEmpty();
        assertThat(settings.joinLocalNodes()).isTrue();
        assertThat(settings.tags()).isEmpty();
    }

    @Test
    void triesOnlyAConfiguredPort() {
        NodeSettings settings = settings("gossip.bind-port", "7000");

        assertThat(settings.bindPort()).isEqualTo(7000);
        assertThat(settings.portFallback()).isZero();
        assertThat(settings.joinLocalNodes()).isTrue();
    }

    @Test
    void triesTheConfiguredNumberOfFurtherPorts() {
        NodeSettings settings = settings("gossip.bind-port", "7000", "gossip.port-fallback", "2");

        assertThat(settings.portFallback()).isEqualTo(2);
    }

    @Test
    void triesNoPortAbove65535() {
        NodeSettings settings = settings("gossip.bind-port", "65534", "gossip.port-fallback", "9");

        assertThat(settings.portFallback()).isEqualTo(1);
    }

    @Test
    void joinsNoNodeIfSeedsIsEmpty() {
        assertThat(settings("gossip.seeds", "").seeds()).isEmpty();
        assertThat(settings("gossip.seeds", "").joinLocalNodes()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:7946, 127.0.0.1",
        "localhost, 127.0.0.1",
        "[::1]:7946, 127.0.0.1",
        "10.0.0.7:7946, 0.0.0.0",
        "gossip.default.svc, 0.0.0.0",
        "127.example.org, 0.0.0.0",
        "fe80::1, 0.0.0.0"
    })
    void listensOnAllInterfacesIfASeedIsOnAnotherMachine(String seed, String bindHost) {
        assertThat(settings("gossip.seeds", seed).bindHost()).isEqualTo(bindHost);
    }

    @Test
    void listensOnAllInterfacesIfOnlyOneSeedIsOnAnotherMachine() {
        NodeSettings settings = settings("gossip.seeds", "127.0.0.1,10.0.0.7");

        assertThat(settings.bindHost()).isEqualTo("0.0.0.0");
        assertThat(settings.listensOnAllInterfaces()).isTrue();
    }

    @Test
    void aSeedWithoutAPortGetsTheConfiguredBindPort() {
        assertThat(settings("gossip.seeds", "127.0.0.1,[::1],billing:8000").seeds())
                .containsExactly("127.0.0.1:7946", "[::1]:7946", "billing:8000");
        assertThat(settings("gossip.seeds", "127.0.0.1", "gossip.bind-port", "7000")
                        .seeds())
                .containsExactly("127.0.0.1:7000");
        assertThat(settings("gossip.seeds", "127.0.0.1", "gossip.bind-port", "0")
                        .seeds())
                .containsExactly("127.0.0.1:7946");
    }

    @Test
    void addsTheZoneToTheTags() {
        assertThat(settings("gossip.zone", "a").tags()).containsExactly(Map.entry("zone", "a"));
    }

    @Test
    void usesTheLoadBalancersZoneIfNoneIsConfigured() {
        assertThat(NodeSettings.of(bind(Map.of()), NO_TIMERS, "b").tags()).containsExactly(Map.entry("zone", "b"));
        assertThat(NodeSettings.of(bind(Map.of("gossip.zone", "a")), NO_TIMERS, "b")
                        .tags())
                .containsExactly(Map.entry("zone", "a"));
        assertThat(NodeSettings.of(bind(Map.of("gossip.tags.zone", "a")), NO_TIMERS, "b")
                        .tags())
                .containsExactly(Map.entry("zone", "a"));
    }

    @ParameterizedTest
    @CsvSource({
        "gossip.seeds, ${SEEDS}",
        "gossip.seeds, '127.0.0.1,${SEED_HOST}:7946'",
        "gossip.seeds, 10.0.0.7",
        "gossip.ready-members, ${READY_MEMBERS}",
        "gossip.allowed-networks, ${POD_NETWORK}",
        "gossip.advertise-address, ${POD_IP}",
        "gossip.bind-address, ${POD_IP}",
        "gossip.snapshot-file, ${DATA}/snapshot",
        "gossip.encryption.key, ${KEY}",
        "gossip.ssl.bundle, ${BUNDLE}",
        "gossip.advertise-port, ${HOST_PORT}",
        "gossip.port-fallback, ${FALLBACK}",
        "gossip.encryption.verify-incoming, ${VERIFY}",
        "gossip.ssl.names, ${NAMES}",
        "gossip.ssl.quic, ${QUIC}",
        "gossip.fail-fast, ${FAIL_FAST}",
        "gossip.fail-fast, true"
    })
    void aRemoteCallerIgnoresWhatTiesItToTheClustersNetwork(String property, String value) {
        assertThat(settings("gossip.remote.urls", "https://localhost", property, value))
                .isEqualTo(settings("gossip.remote.urls", "https://localhost"));
    }

    @Test
    void aMissingVariableStopsTheStartIfItsSettingIsUsed() {
        assertThatThrownBy(() -> settings("gossip.advertise-port", "${HOST_PORT}"))
                .hasMessageContaining("gossip.advertise-port");
        assertThatThrownBy(() -> settings("gossip.remote.urls", "https://localhost", "gossip.bind-port", "${PORT}"))
                .hasMessageContaining("gossip.bind-port");
    }

    @Test
    void aRemoteCallerKeepsSeedsOnItsMachine() {
        assertThat(settings("gossip.remote.urls", "https://localhost", "gossip.seeds", "127.0.0.1")
                        .seeds())
                .containsExactly("127.0.0.1:7946");
    }

    private static NodeSettings settings(String... properties) {
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < properties.length; i += 2) {
            map.put(properties[i], properties[i + 1]);
        }
        return NodeSettings.of(bind(map), NO_TIMERS, null);
    }

    private static GossipProperties bind(Map<String, String> properties) {
        return GossipProperties.of(new Binder(new MapConfigurationPropertySource(properties)));
    }
}
