package io.gossip.simulator.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.Profile;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.serf.Tags;
import io.gossip.simulator.scenario.NodeSettings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationSettingsTest {

    private static final Map<String, String> ENVIRONMENT = Map.of("CLUSTER", "blue", "TEAM_NAME", "red");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip:\n  profile: wan",
                "gossip.profile: wan",
                "gossip:\n  PROFILE: WAN",
                "GOSSIP: {Profile: ' wan '}",
                "gossip:\n  profile: ${NOWHERE:wan}",
                "kind: wan\ngossip:\n  profile: ${kind}"
            })
    void acceptsTheSpellingsOfSpring(String yaml) throws IOException {
        assertThat(read(yaml).profile()).isEqualTo(Profile.WAN);
    }

    @Test
    void serviceAndTagsBecomeTheMetadataOfTheNodes() throws IOException {
        NodeSettings nodes = apply("""
            spring.application.name: billing
            server:
              port: 9000
            gossip:
              zone: a
              tags:
                team: ${team.name}
              registration:
                instanceId: billing-1
                metadata:
                  "[version]": 2
            """);

        assertThat(Tags.decode(nodes.meta()))
                .isEqualTo(Map.of(
                        "service",
                        "billing",
                        "port",
                        "9000",
                        "zone",
                        "a",
                        "team",
                        "red",
                        "id",
                        "billing-1",
                        "version",
                        "2"));
    }

    @Test
    void withoutARegistrationTheMetadataHasOnlyTheTags() throws IOException {
        NodeSettings nodes = apply("gossip: {registration.enabled: off, tags: {team: red}}");

        assertThat(Tags.decode(nodes.meta())).isEqualTo(Map.of("team", "red"));
    }

    @Test
    void appliesLabelAndCompression() throws IOException {
        MemberlistConfig node = apply("gossip: {label: '${CLUSTER}', compression: false, profile: local}")
                .memberlist()
                .apply("n1")
                .build();

        assertThat(node.framing().label()).isEqualTo("blue");
        assertThat(node.framing().compression()).isFalse();
        assertThat(node.probing().timeout())
                .as("the profile is chosen apart from the rest")
                .isEqualTo(Duration.ofMillis(500));
    }

    @Test
    void theTimersOfTheFileReplaceThoseOfTheProfile() throws IOException {
        NodeSettings nodes = apply("""
            gossip.memberlist:
              probe-interval: 2s
              probe-timeout: 1500
              suspicion-multiplier: 7
              gossip-interval: 300ms
              push-pull-interval: 2m
              packet-size: 2KB
            """);
        MemberlistConfig node = nodes.memberlist().apply("n1").build();

        assertThat(node.probing().interval()).hasSeconds(2);
        assertThat(node.probing().timeout()).hasMillis(1500);
        assertThat(node.suspicion().multiplier()).isEqualTo(7);
        assertThat(node.gossip().interval()).hasMillis(300);
        assertThat(node.streams().pushPullInterval()).hasMinutes(2);
        assertThat(node.gossip().packetSize()).isEqualTo(2048);
        assertThat(nodes.description()).startsWith("profile lan, probe-interval 2s, probe-timeout 1500, ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "probeInterval: 2S",
                "PROBE_INTERVAL: 2000",
                "probe-interval: PT2S",
                "probe-interval: ' \"2s\" '",
                "probe-interval: '${NOWHERE:2s}'"
            })
    void aTimerHasTheSpellingsOfSpring(String entry) throws IOException {
        MemberlistConfig node = apply("gossip.memberlist: {" + entry + ", probe-timeout: ''}")
                .memberlist()
                .apply("n1")
                .build();

        assertThat(node.probing().interval()).hasSeconds(2);
        assertThat(node.probing().timeout()).hasMillis(500);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        probe-interval: 5 | probe-interval is '5', but must be 100ms to 1m
        probe-interval: 1.5s | probe-interval is '1.5s', but must be 100ms to 1m, written with a whole number
        push-pull-interval: 1m30s | push-pull-interval is '1m30s', but must be 1s to 10m, written with a whole number
        suspicion-multiplier: many | suspicion-multiplier is 'many', but must be 1 to 100, written with a whole number
        packet-size: 9001 | packet-size is '9001', but must be 1200 to 9000
        probe-timeout: 2s | probe-timeout is '2s', but must be shorter than gossip.memberlist.probe-interval, which is 1000ms (from the profile)
        probe-interval: 500ms | probe-timeout is 500ms (from the profile), but must be shorter than gossip.memberlist.probe-interval, which is '500ms'
        """)
    void aTimerThatTheStarterRejectsIsRejected(String entry, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> apply("gossip.memberlist." + entry))
                .withMessage("gossip.memberlist." + message);
    }

    @Test
    void aCertificateLimitsThePushPullIntervalAsInTheStarter() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> apply("gossip: {memberlist.push-pull-interval: 2m, ssl.bundle: cluster}"))
                .withMessageEndingWith("is '2m', but must be 1s to 1m if gossip.ssl.bundle is set");
    }

    @Test
    void aPlaceholderPrefersTheEnvironmentToTheFile() throws IOException {
        MemberlistConfig node = apply("{cluster: green, gossip.label: '${cluster}'}")
                .memberlist()
                .apply("n1")
                .build();

        assertThat(node.framing().label()).isEqualTo("blue");
    }

    @Test
    void skippedDocumentsAndIgnoredPropertiesHaveOneNoteEach() throws IOException {
        ApplicationSettings settings = read("""
            gossip:
              bind-port: 7000
              seeds: [a, b]
              encryption.verify-incoming: false
            ---
            spring.config.activate.on-profile: prod
            gossip.profile: wan
            """);

        assertThat(settings.profile()).isEqualTo(Profile.LAN);
        assertThat(settings.notes()).hasSize(2);
        assertThat(settings.notes().get(0)).endsWith("skipped, as it is for single Spring profiles: prod");
        assertThat(settings.notes().get(1))
                .endsWith("ignored, as it has no effect in a simulation: gossip.bind-port, gossip.seeds,"
                        + " gossip.encryption.verify-incoming");
    }

    @Test
    void aKeyEnablesEncryptionWithAnotherKey() throws IOException {
        assertThat(isEncrypted("gossip.encryption.key: ${SECRET}")).isTrue();
        assertThat(isEncrypted("gossip.encryption.keyring-file: /run/secrets/keys"))
                .isTrue();
        assertThat(isEncrypted("gossip.encryption.key:")).isFalse();
        assertThat(isEncrypted("gossip.label: a")).isFalse();
    }

    private boolean isEncrypted(String yaml) throws IOException {
        return apply(yaml).memberlist().apply("n1").build().framing().isProtected();
    }

    @Test
    void aFileWithoutPropertiesOfGossipHasANote() throws IOException {
        assertThat(read("server.port: 8080").notes())
                .singleElement()
                .asString()
                .contains("no properties below 'gossip'");
        assertThat(read("spring.application.name: billing").notes()).hasSize(1);
        assertThat(read("").notes()).hasSize(1);
    }

    @Test
    void unknownPropertiesAreListed() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("gossip: {prophile: lan, encryption: {keys: a}, label: b, seeds: {a: b}}"))
                .withMessageContaining(
                        "unknown property gossip.prophile, gossip.encryption.keys, gossip.seeds.a;"
                                + " these have an effect on simulated nodes: gossip.profile, gossip.memberlist.probe-interval, ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gossip.profile: fast",
                "gossip.profile: ${NOWHERE}",
                "gossip.profile: ${gossip.profile}",
                "gossip.compression: perhaps",
                "gossip.registration.port: 70000",
                "gossip.registration.port: web",
                "gossip.tags.port: 1",
                "gossip: [",
                "gossip.label: a\ngossip.label: b"
            })
    void invalidValuesAreRejected(String yaml) {
        assertThatIllegalArgumentException().isThrownBy(() -> {
            ApplicationSettings settings = read(yaml);
            settings.profile();
            settings.apply(NodeSettings.LAN);
        });
    }

    @Test
    void largeMetadataLeavesOnlyItsFingerprintInThePackets() throws IOException {
        NodeSettings settings = read("gossip.registration.metadata.long: " + "x".repeat(600), StandardCharsets.UTF_8)
                .apply(NodeSettings.LAN);

        assertThat(settings.meta().length()).isLessThan(100);
    }

    @Test
    void tagsThatAreTooLongAreRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> apply("gossip.tags.long: " + "x".repeat(600)))
                .withMessageStartingWith("gossip.tags and gossip.registration: ");
    }

    @Test
    void readsTheEncodingsThatSpringBootReads() throws IOException {
        for (Charset encoding : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertThat(read("\uFEFFgossip.tags.team: Müller", encoding)
                            .apply(NodeSettings.LAN)
                            .meta())
                    .as(encoding.name())
                    .isEqualTo(apply("gossip.tags.team: Müller").meta());
        }
    }

    @Test
    void namesTheEncodingOfAFileThatSpringBootDoesNotRead() {
        String yaml = "gossip.profile: wan\ngossip.tags.team: Müller\n";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(yaml, Charset.forName("windows-1252")))
                .withMessageContaining("application.yml, line 2: not UTF-8 but probably Windows-1252, ");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(yaml, StandardCharsets.UTF_16LE))
                .withMessageContaining("not UTF-8 but probably UTF-16 without a byte-order mark, ");
    }

    @Test
    void anEmptyValueMeansTheDefault() throws IOException {
        assertThat(apply("spring.application.name: ''\n"
                                + "gossip: {zone: '', label: ' ', registration: {service-name: '${NOWHERE:}'}}")
                        .meta())
                .isEqualTo(apply("gossip.profile: lan").meta());
    }

    private NodeSettings apply(String yaml) throws IOException {
        return read(yaml).apply(NodeSettings.LAN);
    }

    private ApplicationSettings read(String yaml) throws IOException {
        return read(yaml, StandardCharsets.UTF_8);
    }

    private ApplicationSettings read(String yaml, Charset encoding) throws IOException {
        Path file = directory.resolve("application.yml");
        Files.writeString(file, yaml, encoding);
        return ApplicationSettings.read(file, ENVIRONMENT::get);
    }
}
