package io.gossip.spring.boot.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gossip.runtime.ConfigurationException;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.testing.FreePorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.context.annotation.Configuration;
import org.springframework.mock.env.MockEnvironment;

/** The messages that Spring Boot shows after a failed start. */
class FailureAnalyzersTest {

    @Test
    void reportsTheMalformedSeedAndWhereItWasSet() {
        FailureAnalysis analysis = fail("--gossip.seeds=10.0.0.7,10.0.0.8:99999");

        assertThat(analysis.getDescription())
                .isEqualTo("The property 'gossip.seeds[1]' is '10.0.0.8:99999' (set in \"gossip.seeds\" from property"
                        + " source \"commandLineArgs\").");
        assertThat(analysis.getAction())
                .startsWith("The property 'gossip.seeds[1]' must be host, host:port, [ipv6]:port or name/host:port");
    }

    @Test
    void quotesAMalformedSeedAsWritten() {
        assertThat(fail("--gossip.seeds=a:b:c").getDescription())
                .startsWith("The property 'gossip.seeds[0]' is 'a:b:c' (set in \"gossip.seeds\"");
        assertThat(fail("--gossip.seeds[0]= 10.0.0.256:7946").getDescription())
                .startsWith("The property 'gossip.seeds[0]' is '10.0.0.256:7946' (set in \"gossip.seeds[0]\"");
    }

    @Test
    void reportsAValueOutOfRange() {
        FailureAnalysis analysis = fail("--gossip.bind-port=70000");

        assertThat(analysis.getDescription()).startsWith("The property 'gossip.bind-port' is 70000 (set in");
        assertThat(analysis.getAction()).isEqualTo("The property 'gossip.bind-port' must be 0 to 65535.");
    }

    @Test
    void reportsAMalformedNetworkAndNetworksWithoutThisNode() {
        FailureAnalysis malformed = fail("--gossip.bind-port=0", "--gossip.allowed-networks=127.0.0.0/8,10.0.0.1");
        assertThat(malformed.getDescription())
                .startsWith("The property 'gossip.allowed-networks[1]' is '10.0.0.1' (set in");
        assertThat(malformed.getAction()).endsWith("must be networks such as 10.0.0.0/8 or fd00::/8.");

        assertThat(fail("--gossip.bind-port=0", "--gossip.allowed-networks=10.0.0.0/8")
                        .getAction())
                .startsWith(
                        "The property 'gossip.allowed-networks' must be networks of which one contains the address");
    }

    @Test
    void listsTheProfiles() {
        FailureAnalysis analysis = fail("--gossip.profile=moon");

        assertThat(analysis.getDescription())
                .isEqualTo("The property 'gossip.profile' is 'moon' (set in \"gossip.profile\" from property source"
                        + " \"commandLineArgs\").");
        assertThat(analysis.getAction()).isEqualTo("The property 'gossip.profile' must be one of lan, wan, local.");
    }

    @Test
    void leavesValuesOfTheWrongTypeToSpringBoot() {
        FailureAnalysis analysis = fail("--gossip.bind-port=moon");

        assertThat(analysis.getDescription()).contains("Property: gossip.bind-port", "Value: \"moon\"");
        assertThat(fail("--gossip.enabled=maybe").getDescription())
                .contains("Property: gossip.enabled", "Value: \"maybe\"");
    }

    @Test
    void reportsTheCoresSettingsAsProperties() {
        FailureAnalysis analysis = fail("--gossip.bind-port=0", "--gossip.bind-address=not an address");

        assertThat(analysis.getDescription())
                .startsWith("The property 'gossip.bind-address' is 'not an address' (set in");
        assertThat(analysis.getAction()).isEqualTo("The property 'gossip.bind-address' must be a literal IP address.");
    }

    @Test
    void reportsAnInvalidKeyWithoutShowingIt() {
        FailureAnalysis analysis = fail("--gossip.encryption.key=c3dvcmRmaXNo");

        assertThat(analysis.getDescription())
                .startsWith("The property 'gossip.encryption.key' is base64 of 9 bytes (set in");
        assertThat(analysis.getAction())
                .isEqualTo("The property 'gossip.encryption.key' must be base64 of 16, 24 or 32 random bytes"
                        + " (openssl rand -base64 32).");
        assertThat(analysis.getDescription() + analysis.getAction() + analysis.getCause())
                .doesNotContain("c3dvcm");
    }

    @Test
    void reportsAMisspelledKeyInsteadOfStartingWithoutEncryption() {
        FailureAnalysis analysis = fail("--gossip.encryption.keys=c3dvcmRmaXNo");

        assertThat(analysis.getDescription()).startsWith("The property 'gossip.encryption.keys' is unknown (set in");
        assertThat(analysis.getAction())
                .isEqualTo("The property 'gossip.encryption.keys' must be named gossip.encryption.key.");
    }

    @Test
    void reportsAMissingKeyringFile() {
        FailureAnalysis analysis = fail("--gossip.bind-port=0", "--gossip.encryption.keyring-file=no-such-file");

        assertThat(analysis.getDescription())
                .startsWith("The property 'gossip.encryption.keyring-file' is 'no-such-file', which does not exist"
                        + " (set in");
        assertThat(analysis.getAction())
                .startsWith("The property 'gossip.encryption.keyring-file' must be a JSON array of keys");
    }

    @Test
    void reportsASnapshotFileInAMissingFolder() {
        Path file = Path.of("/no/such/file").toAbsolutePath();
        FailureAnalysis analysis = fail("--gossip.bind-port=0", "--gossip.snapshot-file=" + file);

        assertThat(analysis.getDescription())
                .startsWith("The property 'gossip.snapshot-file' is '" + file + "', whose folder " + file.getParent()
                        + " does not exist (set in");
        assertThat(analysis.getAction())
                .isEqualTo(
                        "The property 'gossip.snapshot-file' must be a snapshot or a new file, in a folder where this"
                                + " process may create files.");
    }

    @Test
    void reportsALabelThatIsTooLong() {
        FailureAnalysis analysis = fail("--gossip.bind-port=0", "--gossip.label=" + "x".repeat(256));

        assertThat(analysis.getDescription()).startsWith("The property 'gossip.label' is 256 bytes (set in");
    }

    /** The library is optional, and not on the class path of this test. */
    @Test
    void reportsACompressorWhoseLibraryIsMissing() {
        FailureAnalysis analysis = fail("--gossip.bind-port=0", "--gossip.compressors=zstd,deflate");

        assertThat(analysis.getDescription())
                .startsWith("The property 'gossip.compressors' is 'zstd', which cannot be loaded (");
        assertThat(analysis.getAction())
                .isEqualTo("The property 'gossip.compressors' must be deflate, or zstd with"
                        + " com.github.luben:zstd-jni on the class path.");
    }

    @Test
    void reportsATagWithAReservedName() {
        FailureAnalysis analysis = fail("--gossip.bind-port=0", "--gossip.tags.port=8080");

        assertThat(analysis.getDescription()).startsWith("The property 'gossip.tags.port' is '8080' (set in");
        assertThat(analysis.getAction()).startsWith("The property 'gossip.tags.port' must be named other than");
    }

    @Test
    void reportsThePortThatIsTaken() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            FailureAnalysis analysis = fail("--gossip.bind-port=" + port);

            assertThat(analysis.getDescription())
                    .startsWith("The gossip node found no free port: cannot listen on TCP 127.0.0.1:" + port);
            assertThat(analysis.getAction())
                    .contains("Stop the process that listens on port " + port)
                    .contains("Set 'gossip.bind-port' to a port that is free")
                    .contains("Set 'gossip.port-fallback' to the number of further ports to try.");
        }
    }

    @Test
    void reportsTheRangeOfPortsThatAreTaken() throws Exception {
        int first = FreePorts.first();
        try (ServerSocket one = new ServerSocket(first, 1, InetAddress.getLoopbackAddress());
                ServerSocket two = new ServerSocket(first + 1, 1, InetAddress.getLoopbackAddress())) {
            assertThat(one.getLocalPort()).isLessThan(two.getLocalPort());
            FailureAnalysis analysis = fail("--gossip.bind-port=" + first, "--gossip.port-fallback=1");

            String range = first + " to " + (first + 1);
            assertThat(analysis.getDescription())
                    .startsWith("The gossip node found no free port from " + range + ": cannot listen on TCP 127.0.0.1:"
                            + (first + 1));
            assertThat(analysis.getAction())
                    .contains("Stop the process that listens on one of the ports " + range + " (")
                    .contains("Set 'gossip.port-fallback' to a larger number of further ports to try.");
        }
    }

    @Test
    void reportsABindAddressOfAnotherMachine() {
        FailureAnalysis analysis = fail("--gossip.bind-address=192.0.2.1", "--gossip.bind-port=0");

        assertThat(analysis.getDescription())
                .startsWith("The gossip node cannot use its bind address: cannot listen on TCP 192.0.2.1:0");
        assertThat(analysis.getAction())
                .startsWith("Set 'gossip.bind-address' to an address of this machine, or to 0.0.0.0");
    }

    @Test
    void reportsTheSizeOfEachTag() {
        FailureAnalysis analysis = fail("--gossip.tags.team=red", "--gossip.tags.manifesto=" + "x".repeat(600));

        assertThat(analysis.getDescription().lines())
                .containsExactly(
                        "The tags of the gossip node take 624 bytes, but the limit is 512."
                                + " Size of each, including its name:",
                        "    manifesto: 613 bytes",
                        "    team: 9 bytes");
        assertThat(analysis.getAction()).startsWith("Remove at least 112 bytes, starting with the longest tags.");
    }

    @Test
    void reportsASettingWithoutAProperty() {
        FailureAnalysis analysis = new ConfigurationFailureAnalyzer(new MockEnvironment())
                .analyze(new IllegalStateException(), new ConfigurationException("probeTimeout", "PT2S", "less"));

        assertThat(analysis.getDescription())
                .isEqualTo("The gossip node cannot be started: probeTimeout is PT2S, but must be less.");
        assertThat(analysis.getAction())
                .isEqualTo("Correct 'probeTimeout' where it is set, for instance in a GossipBuilderCustomizer.");
    }

    @Test
    void reportsAPropertyBeforeThereIsAContext() {
        FailureAnalysis analysis = new ConfigurationFailureAnalyzer(null)
                .analyze(new IllegalStateException(), new ConfigurationException("gossip.seeds[0]", "'a:b'", "host"));

        assertThat(analysis.getDescription()).isEqualTo("The property 'gossip.seeds[0]' is 'a:b'.");
    }

    private static FailureAnalysis fail(String... arguments) {
        SpringApplication application = new SpringApplicationBuilder(App.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .build();
        assertThat(catchThrowable(() -> application.run(arguments).close())).isNotNull();
        return RecordedFailureAnalysis.last();
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(GossipAutoConfiguration.class)
    static class App {}
}
