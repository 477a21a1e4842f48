package io.gossip.simulator.waves;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.simulator.cli.GossipSimulator;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WavesCommandTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void tableHasARowForEachSizeAndEndsWithTheCommand() {
        assertThat(execute("waves -n 5,6 -s 1")).isZero();
        assertThat(out.toString())
                .containsPattern("^members +old has left +new is offered +sent in deployment +silent is avoided")
                .containsPattern("(?m)^ +5 +0\\.001 / 0\\.001 .* KB\\R +6 .* KB$")
                .containsPattern("repeat with     java -jar gossip-simulator.jar waves --nodes 5,6 --seed 1\\R$");
    }

    @Test
    void aMissedDeadlineIsNamedAndEndsWithExitCodeOne() {
        assertThat(execute("waves deployment -n 20 --loss 70% -s 1")).isOne();
        assertThat(out.toString()).contains("missed with     20 members: 'old has left' took ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "waves --nodes 100,4; nodes is 4, but must be 5 to 5000",
                "waves --loss 100%; less than 100%",
                "waves flood; flood"
            })
    void invalidValueIsReportedInOneLine(String command, String message) {
        assertThat(execute(command)).isEqualTo(2);
        assertThat(err.toString()).contains(message).hasLineCount(1);
        assertThat(out.toString()).isEmpty();
    }

    private int execute(String command) {
        return GossipSimulator.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(command.split(" "));
    }
}
