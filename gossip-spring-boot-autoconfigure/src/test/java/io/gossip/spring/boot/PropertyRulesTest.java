package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gossip.GossipBuilder;
import io.gossip.Profile;
import io.gossip.runtime.ConfigurationException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class PropertyRulesTest {

    private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";

    @Test
    void acceptsTheDefaults() {
        GossipProperties defaults = bind(Map.of());

        check(defaults);

        assertThat(defaults.enabled()).isTrue();
        assertThat(defaults.profile()).isEqualTo(Profile.LAN);
        assertThat(defaults.seeds()).isNull();
        assertThat(defaults.tags()).isEmpty();
        assertThat(defaults.leaveTimeout()).isEqualTo(Duration.ofSeconds(5));
        assertThat(defaults.registration().enabled()).isTrue();
        assertThat(defaults.registration().metadata()).isEmpty();
        assertThat(defaults.registration().drainDelay()).isEqualTo(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Billing", "billing-west,billing-east", "http://billing-west"})
    void rejectsAFallbackThatIsNotOneOtherService(String fallback) {
        GossipProperties properties = bind(Map.of("gossip.loadbalancer.fallbacks.billing", fallback));

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> PropertyRules.check(properties, NodeSettings.modeOf(properties)))
                .withMessageContainingAll("gossip.loadbalancer.fallbacks.billing", fallback, "one other service");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"gossip-ready:7946", "gossip-ready.shop,gossip-ready.billing", "10.0.0.1", "a..b", "${NAME}"})
    void rejectsReadyMembersThatAreNotOneName(String name) {
        GossipProperties properties = bind(Map.of("gossip.ready-members", name));

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> PropertyRules.check(properties, NodeSettings.modeOf(properties)))
                .withMessageContainingAll("gossip.ready-members", name, "one DNS name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "gossip-ready", "gossip-ready.shop.svc.cluster.local."})
    void acceptsShortAndFullNamesOfReadyMembers(String name) {
        check(bind(Map.of("gossip.ready-members", name)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"X-Key:", "X-Key,X-User", "Schlüssel", "key-BIN"})
    void rejectsAKeyHeaderThatCallsCannotCarry(String header) {
        GossipProperties properties = bind(Map.of("gossip.loadbalancer.key-headers.billing", header));

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> PropertyRules.check(properties, NodeSettings.modeOf(properties)))
                .withMessageContainingAll("gossip.loadbalancer.key-headers.billing", header, "letters, digits");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '|',
            value = {"1.25, 1.25", "| 1.250 |, 1.25", "'1.25', 1.25", "2, 2", "||,"})
    void acceptsOtherSpellingsOfTheZoneOverload(String text, Double value) {
        GossipProperties properties = GossipProperties.of(
                new Binder(new MapConfigurationPropertySource(Map.of("gossip.loadbalancer.zone-overload", text))));

        assertThat(properties.loadbalancer().zoneOverload()).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource({
        "bind-port, -1, -1, 0 to 65535",
        "bind-port, 65536, 65536, 0 to 65535",
        "port-fallback, -1, -1, 0 to 1000",
        "port-fallback, 1001, 1001, 0 to 1000",
        "ssl.quic, true, true, false without gossip.ssl.bundle",
        "ssl.names, verified, VERIFIED, IGNORED without gossip.ssl.bundle",
        "bind-address, 7946, '''7946''', a literal IP address",
        "advertise-port, 7946, 7946, set together with gossip.advertise-address",
        "leave-timeout, -1s, PT-1S, zero or longer",
        "loadbalancer.zone-overload, 0.25, 0.25, '1 or more, for instance 1.25'",
        "loadbalancer.zone-overload, NaN, NaN, '1 or more, for instance 1.25'",
        "loadbalancer.zone-overload, Infinity, Infinity, '1 or more, for instance 1.25'",
        "registration.port, 0, 0, 1 to 65535",
        "registration.port, 65536, 65536, 1 to 65535",
        "registration.warm-up, -1s, PT-1S, zero or longer",
        "registration.hinted-only, true, true, 'false, unless gossip.registration.metadata.hint is set'",
        "registration.drain-delay, -1ms, PT-0.001S, zero or longer"
    })
    void rejectsInvalidValues(String property, String setTo, String value, String allowed) {
        GossipProperties properties = bind(Map.of("gossip." + property, setTo));

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> check(properties))
                .satisfies(refusal -> {
                    assertThat(refusal.property()).isEqualTo("gossip." + property);
                    assertThat(refusal.value()).isEqualTo(value);
                    assertThat(refusal.allowed()).isEqualTo(allowed);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"label", "encryption.keyring-file", "ssl.bundle"})
    void rejectsAnEmptyValueIfTheDefaultWouldBeUnsafe(String property) {
        for (String value : List.of("", " ", "\"\"")) {
            GossipProperties properties = bind(Map.of("gossip." + property, value));

            assertThatExceptionOfType(ConfigurationException.class)
                    .isThrownBy(() -> check(properties))
                    .withMessage("gossip." + property + " is empty, but must be non-empty or absent");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node-name",
                "allowed-networks",
                "bind-address",
                "bind-port",
                "port-fallback",
                "advertise-address",
                "advertise-port",
                "profile",
                "compression",
                "zone",
                "leave-timeout",
                "registration.service-name",
                "registration.instance-id",
                "registration.host",
                "registration.port",
                "registration.secure",
                "registration.drain-delay",
                "registration.health",
                "registration.report-errors",
                "registration.warm-up",
                "registration.hinted-only",
                "loadbalancer.avoid-sick",
                "loadbalancer.avoid-sick-except",
                "loadbalancer.use-weights",
                "registration.initial-status"
            })
    void anEmptyValueMeansTheDefault(String property) {
        for (String value : List.of("", " ")) {
            GossipProperties properties = bind(Map.of("gossip." + property, value));

            check(properties);
            assertThat(properties).isEqualTo(bind(Map.of()));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "seeds | `a, b,` | `a,b`",
                "seeds | `a,,b` | `a,b`",
                "seeds | `, b` | `b`",
                "seeds | `,` | ``",
                "seeds | `\"a:7946, b\"` | `a:7946,b`",
                "node-name | `\"web1\"` | `web1`",
                "node-name | `web1 ` | `web1`",
                "advertise-address | ` 10.0.0.7\t` | `10.0.0.7`",
                "bind-port | `\"7946\"` | `7946`",
                "compression | `false ` | `false`",
                "leave-timeout | `7s ` | `7s`",
                "profile | `WAN ` | `wan`",
                "zone | `'a'` | `a`",
                "zone | `\u00A0a\u200B` | `a`",
                "label | `blue ` | `blue`",
                "encryption.key | ` \"MDEyMzQ1Njc4OWFiY2RlZg==\" ` | `MDEyMzQ1Njc4OWFiY2RlZg==`",
                "encryption.keyring-file | `/etc/keys.json ` | `/etc/keys.json`",
                "tags.team | `red ` | `red`",
                "registration.host | `web1.example ` | `web1.example`",
                "registration.metadata.version | ` 2` | `2`",
                "registration.initial-status | `out-of-service` | `OUT_OF_SERVICE`"
            })
    void acceptsOtherSpellings(String property, String written, String clean) {
        GossipProperties properties = bind(Map.of("gossip." + property, written));

        PropertyRules.check(properties, NodeSettings.modeOf(properties));
        assertThat(properties).isEqualTo(bind(Map.of("gossip." + property, clean)));
    }

    @Test
    void keepsQuotesInTags() {
        assertThat(bind(Map.of("gossip.tags.size", "6\"")).tags()).containsEntry("size", "6\"");
    }

    @Test
    void ignoresEmptySeeds() {
        assertThat(bind(Map.of("gossip.seeds[0]", "", "gossip.seeds[1]", "b")).seeds())
                .containsExactly("b");
    }

    @Test
    void rejectsAnUnknownInitialStatus() {
        GossipProperties properties = bind(Map.of("gossip.registration.initial-status", "starting"));

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> check(properties))
                .withMessage("gossip.registration.initial-status is 'STARTING', but must be UP or OUT_OF_SERVICE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tags.port", "tags.service.admin", "registration.metadata.secure"})
    void rejectsTagsWithReservedNames(String property) {
        GossipProperties properties = bind(Map.of("gossip." + property, "8080"));

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> check(properties))
                .satisfies(refusal -> assertThat(refusal.property()).isEqualTo("gossip." + property));
    }

    @ParameterizedTest
    @CsvSource({
        "'', empty",
        "' ', empty",
        "swordfish!, not base64",
        "c3dvcmRmaXNo, base64 of 9 bytes",
        "MDEyMzQ1Njc4OWFiY2RlZg==MDEy, not base64"
    })
    void describesAnInvalidKeyWithoutShowingIt(String key, String instead) {
        GossipProperties properties = bind(Map.of("gossip.encryption.key", key));

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> check(properties))
                .withNoCause()
                .satisfies(refusal -> {
                    assertThat(refusal.property()).isEqualTo("gossip.encryption.key");
                    assertThat(refusal.value()).isEqualTo(instead);
                    assertThat(refusal.allowed())
                            .isEqualTo("base64 of 16, 24 or 32 random bytes (openssl rand -base64 32)");
                });
    }

    @Test
    void rejectsAKeyTogetherWithAKeyringFile() {
        GossipProperties properties =
                bind(Map.of("gossip.encryption.key", KEY, "gossip.encryption.keyring-file", "keys.json"));

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> check(properties))
                .withMessage("gossip.encryption.keyring-file is 'keys.json', but must be absent if"
                        + " gossip.encryption.key is set");
    }

    @Test
    void rejectsVerifyIncomingWithoutVerifyOutgoing() {
        Map<String, String> inconsistent =
                Map.of("gossip.encryption.key", KEY, "gossip.encryption.verify-outgoing", "false");

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> check(bind(inconsistent)))
                .withMessageStartingWith("gossip.encryption.verify-incoming is true, but must be false while"
                        + " gossip.encryption.verify-outgoing is false");
        Map<String, String> firstStep = new HashMap<>(inconsistent);
        firstStep.put("gossip.encryption.verify-incoming", "false");
        check(bind(firstStep));
    }

    @Test
    void toStringHidesTheKey() {
        GossipProperties properties = bind(Map.of("gossip.encryption.key", KEY));

        assertThat(properties.encryption().key()).isEqualTo(KEY);
        assertThat(properties.toString()).contains("key=******").doesNotContain(KEY.substring(0, 8));
        assertThat(bind(Map.of()).toString()).contains("key=none");
    }

    @Test
    void acceptsReservedTagNamesIfRegistrationIsDisabled() {
        check(bind(Map.of(
                "gossip.registration.enabled", "false", "gossip.tags.service", "billing", "gossip.tags.port", "8080")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.7:99999", "10.0.0.7:", ":7946", "10.0.0.7 7946", "http://10.0.0.7"})
    void reportsTheMalformedSeed(String seed) {
        GossipProperties properties = bind(Map.of("gossip.seeds[0]", "10.0.0.6", "gossip.seeds[1]", seed));

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> check(properties))
                .satisfies(refusal -> {
                    assertThat(refusal.property()).isEqualTo("gossip.seeds[1]");
                    assertThat(refusal.value()).contains(seed);
                    assertThat(refusal.allowed()).contains("host:port");
                });
    }

    @Test
    void tellsTheAdvertisedPortFromTheAddress() {
        GossipProperties properties =
                bind(Map.of("gossip.advertise-address", "10.0.0.7", "gossip.advertise-port", "-1"));

        assertThatExceptionOfType(ConfigurationException.class)
                .isThrownBy(() -> check(properties))
                .withMessage("gossip.advertise-port is -1, but must be 0 to 65535");
    }

    /** Applies the rules of the starter, and those of the core by starting a node without sockets. */
    private static void check(GossipProperties properties) {
        GossipBuilder builder = NodeSettings.of(properties, MemberlistProperties.of(new Binder(List.of())), null)
                .node(bundle -> NodeCertificate.of(bundle, new Binder(List.of())))
                .connected(false);
        NodeSettings.namingProperties(properties, builder::start).shutdown();
    }

    private static GossipProperties bind(Map<String, String> properties) {
        return GossipProperties.of(new Binder(new MapConfigurationPropertySource(properties)));
    }
}
