package io.gossip.simulator.rumour;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.simulator.cli.GossipSimulator;
import io.gossip.testing.PrintedText;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RumourCommandTest {

    private final StringWriter out = new PrintedText();
    private final StringWriter err = new PrintedText();

    @Test
    void tableForATerminalIsNarrowAndEndsWithTheCommand() {
        assertThat(execute("rumour -n 10 --loss 12.5% --rumours 2 -s 1 --threads 3"))
                .isZero();
        assertThat(out.toString())
                .startsWith("nodes  loss    sent          50%")
                .containsPattern("10     12\\.5 %  at the tick  \\d\\.\\d\\d .* of 2 ")
                .endsWith("repeat with     java -jar gossip-simulator.jar"
                        + " rumour --nodes 10 --loss 12.5% --rumours 2 --seed 1\n");
        assertThat(out.toString().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThan(100));
    }

    @Test
    void randomSeedIsPrinted() {
        assertThat(execute("rumour -n 2 --rumours 1")).isZero();
        assertThat(out.toString()).containsPattern("rumour --nodes 2 --rumours 1 --seed \\d+\n$");
    }

    @Test
    void tableForADocumentIsMarkdown() {
        assertThat(execute("rumour -n 10 --rumours 2 -s 1 --markdown")).isZero();
        assertThat(out.toString().lines())
                .hasSize(5)
                .allMatch(line -> line.startsWith("| ") && line.endsWith(" |"))
                .anyMatch(line -> line.startsWith("| 10 | 0 % | at once | "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "rumour --nodes 1; nodes is 1, but must be 2 to 60000",
                "rumour --loss 0.25; 0.25",
                "rumour --rumours 0; rumours is 0, but must be 1 or more"
            })
    void invalidValueIsReportedInOneLine(String command, String message) {
        assertThat(execute(command)).isEqualTo(2);
        assertThat(err.toString())
                .startsWith("gossip-simulator rumour: ")
                .contains(message)
                .hasLineCount(1);
        assertThat(out.toString()).isEmpty();
    }

    private int execute(String command) {
        return GossipSimulator.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(command.split(" "));
    }
}
