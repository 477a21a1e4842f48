package io.gossip.memberlist.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gossip.internal.Problem;
import io.gossip.internal.ProblemList;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.TestCluster;
import io.gossip.memberlist.TestNode;
import io.gossip.wire.FramingConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** A node that finds no others first logs nothing, then one line. It warns only if an operator has to act. */
class LonelyNodeTest {

    private final Logger logger = (Logger) LoggerFactory.getLogger(Rejoiner.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.start();
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(log);
    }

    @AfterEach
    void listenNoMore() {
        logger.detachAppender(log);
        logger.setAdditive(true);
        logger.setLevel(null);
    }

    @Test
    void saysSoAfterAWhileAndWarnsOnceAfterAMinute() {
        TestCluster cluster = start("10.0.0.1", "10.0.0.8", "10.0.0.9");
        cluster.advance(Duration.ofMillis(250));
        assertThat(lines()).isEmpty();
        cluster.advance(Duration.ofSeconds(59));
        assertThat(lines())
                .singleElement()
                .asString()
                .startsWith("INFO No seed has answered yet")
                .containsPattern("still trying .*10\\.0\\.0\\.[89]");
        cluster.advance(Duration.ofMinutes(10));
        assertThat(lines())
                .hasSize(2)
                .last()
                .asString()
                .startsWith("WARN This node is alone, as none of the configured seeds answers")
                .contains("10.0.0.8:7946: ", "10.0.0.9:7946: ");
    }

    @ParameterizedTest
    @CsvSource({"keycloak.example.internal, SEEDS_UNRESOLVED", "10.0.0.8, SEEDS_SILENT"})
    void theWarningHasTheKindOfItsCause(String seed, Problem.Kind kind) {
        TestCluster cluster =
                new TestCluster(1, name -> MemberlistConfig.lan(name).seeds(List.of(seed)));
        TestNode alone = cluster.start("n1", "10.0.0.1");
        cluster.advance(Duration.ofMinutes(3));
        assertThat(ProblemList.behind(alone.node.warnings()))
                .extracting(Problem::kind)
                .containsExactly(kind);
    }

    @Test
    void givesNoReasonAtFirstIfTheSeedIsOnItsOwnMachine() {
        start("127.0.0.1:7947").advance(Duration.ofSeconds(30));
        assertThat(lines())
                .singleElement()
                .asString()
                .startsWith("INFO No seed has answered yet")
                .endsWith("still trying");
    }

    @Test
    void saysNothingIfItIsItsOnlySeed() {
        start("10.0.0.1").advance(Duration.ofMinutes(10));
        assertThat(lines()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            blue | green | the label of another cluster: this node has 'blue', the sender has 'green' (LABEL)
            blue | ""    | no label: this node has 'blue', the sender has none (LABEL)
            ""   | green | the label of another cluster: this node has none, the sender has 'green' (LABEL)
            """)
    void namesTheLabelAsACauseAndTheSeedNamesBothLabels(String ofSeed, String ofNode, String warning) {
        assertThat(warningOfSeed(ofSeed, ofNode)).contains(warning);
        assertThat(lines())
                .satisfiesExactly(
                        first -> assertThat(first).contains("as by a node that has another label"),
                        later -> assertThat(later).contains("has another label", "the same label as this node"));
    }

    @Test
    void theLabelOfAStrangerStaysOneShortLineAndDoesNotPushOutThatOfTheSeed() {
        assertThat(warningOfSeed("blue", "\n".repeat(255)))
                .contains("this node has 'blue', the sender has '\\u000a")
                .doesNotContain("\n")
                .hasSizeLessThan(600);
    }

    private static String warningOfSeed(String ofSeed, String ofNode) {
        TestCluster cluster = new TestCluster(
                1,
                name -> MemberlistConfig.lan(name)
                        .framing(FramingConfig.plain().withLabel(name.equals("seed") ? ofSeed : ofNode))
                        .seeds(List.of("10.0.0.1")));
        TestNode seed = cluster.start("seed", "10.0.0.1");
        cluster.start("n2", "10.0.0.2");
        cluster.advance(Duration.ofMinutes(3));
        return seed.node.warnings().get(0).text();
    }

    private static TestCluster start(String... seeds) {
        TestCluster cluster =
                new TestCluster(1, name -> MemberlistConfig.lan(name).seeds(List.of(seeds)));
        cluster.start("n1", "10.0.0.1");
        return cluster;
    }

    private List<String> lines() {
        return log.list.stream()
                .map(event -> event.getLevel() + " " + event.getFormattedMessage())
                .toList();
    }
}
