package io.gossip.simulator.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.serf.Serf;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonTest {

    private final StringWriter out = new StringWriter();

    @Test
    void anEngineHasTheSameFiguresOnBothSides() throws URISyntaxException {
        assertThat(compare(core(), "lost-host")).isZero();
        assertThat(out.toString())
                .containsPattern("lost-host +2  \\| +([1-9]\\.\\d) +\\1 ")
                .contains("No kind of story is clearly worse");
    }

    @Test
    void aFolderWithoutTheCoreIsNotTakenForAnEngine(@TempDir Path empty) throws URISyntaxException {
        assertThat(compare(empty, "lost-host")).isEqualTo(2);
        assertThat(out.toString()).contains("does not contain the core");
    }

    @Test
    void anUnknownKindIsAnsweredWithTheKnownOnes() throws URISyntaxException {
        assertThat(compare(core(), "earthquake")).isEqualTo(2);
        assertThat(out.toString()).contains("'earthquake' is none of killed-process, ");
    }

    private int compare(Path old, String kind) throws URISyntaxException {
        PrintWriter writer = new PrintWriter(out, true);
        return Comparison.commandLine()
                .setOut(writer)
                .setErr(writer)
                .execute("--old=" + old, "--new=" + core(), "--nodes=2", "--runs=2", kind);
    }

    private static Path core() throws URISyntaxException {
        return Path.of(
                Serf.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
