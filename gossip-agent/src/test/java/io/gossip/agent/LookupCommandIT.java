package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.json.JsonMapper;

/** The commands, against a node with a label and a key. */
class LookupCommandIT {

    private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

    private static GossipNode seed;

    private record Result(int status, String out, String err) {}

    @BeforeAll
    static void start() {
        seed = Gossip.builder()
                .name("shop-1")
                .bind("127.0.0.1", 0)
                .label("blue")
                .encryptionKey(KEY)
                .tags(Map.of("service", "shop", "port", "8080", "service.admin", "admin", "port.admin", "9090"))
                .start();
    }

    @AfterAll
    static void stop() {
        seed.shutdown();
    }

    @Test
    void listsTheMembersWithoutJoining() throws Exception {
        Result result = run("members");

        assertThat(result.status).isZero();
        assertThat(result.out).hasLineCount(2).containsPattern("shop-1 +" + seed.advertisedAddress() + " +alive");
        assertThat(seed.serf().members()).hasSize(1);
    }

    @Test
    void aSeedThatIsAloneDoesNotEndTheSearch() throws Exception {
        try (GossipNode alone = Gossip.builder()
                .name("restarted")
                .bind("127.0.0.1", 0)
                .label("blue")
                .encryptionKey(KEY)
                .start()) {
            assertThat(run("members", "gossip.seeds=" + alone.advertisedAddress() + "," + seed.advertisedAddress()).out)
                    .containsSubsequence("restarted", "shop-1");
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void warnsOfEveryUnknownOptionWithoutItsValue(CapturedOutput log) throws Exception {
        Result result =
                run("members", "gossip.colour=SECRET", "gossip.agent.pasword=SECRET", "gossip.agent.check-interval=1s");

        assertThat(result.status).isZero();
        assertThat(log)
                .contains("There is no property 'gossip.colour'", "There is no property 'gossip.agent.pasword'")
                .doesNotContain("SECRET", "check-interval");
    }

    @Test
    void anInvalidTimerHasStatus2() throws Exception {
        Result result = run("members", "gossip.memberlist.probe-interval=5");

        assertThat(result.status).isEqualTo(2);
        assertThat(result.err).contains("gossip.memberlist.probe-interval", "5ms", "100ms to 1m");
    }

    @Test
    void listsAllServicesOrOne() throws Exception {
        assertThat(JsonMapper.shared().readTree(run("services --json").out).propertyNames())
                .containsExactly("admin", "shop");
        assertThat(run("services SHOP").out).hasLineCount(2).contains("http://127.0.0.1:8080");
    }

    @Test
    void aServiceThatNobodyOffersHasStatus1AndStillValidJson() throws Exception {
        Result result = run("services billing --json");

        assertThat(result.status).isEqualTo(1);
        assertThat(result.out).isEqualToIgnoringWhitespace("{}");
        assertThat(result.err).contains("No member offers billing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            gossip.seeds=                       | 'gossip.seeds' is empty
            gossip.seeds=a:b                    | 'gossip.seeds[0]' is
            gossip.enabled=false                | 'gossip.enabled' is false
            gossip.profile=fast                 | lan
            gossip.encryption.key=SECRET        | 'gossip.encryption.key'
            gossip.ssl.bundle=missing           | 'gossip.ssl.bundle' is 'missing'
            spring.config.import=missing.yml    | missing.yml
            """)
    void anInvalidPropertyHasStatus2(String property, String message) throws Exception {
        Result result = run("members", property);

        assertThat(result.status).isEqualTo(2);
        assertThat(result.err).contains(message).doesNotContain("SECRET");
        assertThat(result.out).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip.label=green", "gossip.encryption.key=ZmVkY2JhOTg3NjU0MzIxMA=="})
    void aSeedOfAnotherClusterHasStatus3(String property) throws Exception {
        Result result = run("services shop", property);

        assertThat(result.status).isEqualTo(3);
        assertThat(result.err).contains(seed.advertisedAddress().toString(), "gossip.label");
        assertThat(result.out).isEmpty();
    }

    @Test
    void aKeyringFileIsReadAndNotChanged(@TempDir Path folder) throws Exception {
        Path keyring = Files.writeString(folder.resolve("keys.json"), "[\"" + KEY + "\"]");

        assertThat(execute(
                                "members",
                                "--gossip.seeds=" + seed.advertisedAddress(),
                                "--gossip.label=blue",
                                "--gossip.encryption.keyring-file=" + keyring)
                        .status)
                .isZero();
        assertThat(keyring).hasContent("[\"" + KEY + "\"]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.yml        | a: 1\\n  key: SECRET   | is not valid YAML at line 2, column 6
            a.yaml       | key: *SECRET          | is not valid YAML at line 1, column 6
            a.yml        | key: SECRET\\nkey: b   | repeats a key at line 2, column 1
            a.yml        | key: SECRETü          | is not encoded in UTF-8
            a.properties | key=SECRET\\uZZZZ      | is not a valid file of properties
            """)
    void anUnreadableFileIsNamedWithoutItsContent(String name, String text, String problem, @TempDir Path folder)
            throws Exception {
        Path file = Files.writeString(folder.resolve(name), text.replace("\\n", "\n"), StandardCharsets.ISO_8859_1);

        Result result = run("members", "spring.config.import=" + file);

        assertThat(result.status).isEqualTo(2);
        assertThat(result.err).contains("The file " + file + " " + problem).doesNotContain("SECRET");
    }

    private static Result run(String command, String... changes) throws Exception {
        Map<String, String> options = new LinkedHashMap<>();
        Stream.concat(
                        Stream.of(
                                "gossip.seeds=" + seed.advertisedAddress(),
                                "gossip.label=blue",
                                "gossip.encryption.key=" + KEY),
                        Stream.of(changes))
                .forEach(option -> options.put(option.substring(0, option.indexOf('=')), "--" + option));
        return execute(Stream.concat(Stream.of(command.split(" ")), options.values().stream())
                .toArray(String[]::new));
    }

    private static Result execute(String... arguments) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        ExitStatus status = new LookupCommand(
                        CommandLine.parse(arguments),
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run();
        return new Result(status.code(), out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
