package io.gossip.simulator.lifeguard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.simulator.cli.GossipSimulator;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LifeguardCommandTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path directory;

    @Test
    void tablesArePrinted() {
        assertThat(run(smallest("--configurations", "own-defaults", "--seed", "7")))
                .isZero();
        assertThat(out.toString())
                .contains("`java -jar gossip-simulator.jar lifeguard --experiment threshold --members 1")
                .contains("### Table V")
                .contains("| own defaults |")
                .contains("| SWIM |")
                .doesNotContain("### Table IV");
    }

    @Test
    void interruptedExperimentIsContinued() {
        String[] words = smallest(
                "--configurations",
                "swim",
                "--results",
                directory.resolve("kept.csv").toString(),
                "--within");
        assertThat(run(with(words, "0s"))).isZero();
        assertThat(out.toString()).contains("1 runs remain; repeat the command to continue.");
        assertThat(run(with(words, "1m"))).isZero();
        assertThat(out.toString())
                .contains(
                        "lifeguard --experiment threshold --members 1 --lengths 128 --repetitions 1 --configurations swim`; 1 runs")
                .contains("### Table V");
        assertThat(run(with(words, "0s"))).isZero();
        assertThat(out.toString()).contains("### Table V");
    }

    @Test
    void outcomesOfDifferentEnginesAreNotMixed() throws IOException {
        Path kept = directory.resolve("kept.csv");
        String[] words = smallest("--results", kept.toString());
        assertThat(run(with(words, "--configurations=swim"))).isZero();
        // As if that engine had a false positive. The cell is one member, 128 ms, no interval.
        Files.writeString(kept, Files.readString(kept).replace(",1,128,0,0,", ",1,128,0,1,"));

        assertThat(run(with(words, "--configurations=swim"))).isEqualTo(2);
        assertThat(err.toString()).contains("must be a new file, because another version of the engine");
    }

    @Test
    void outcomesDoNotDependOnTheNumberOfThreads() throws IOException {
        assertThat(outcomes("1")).hasSize(3).isEqualTo(outcomes("3"));
    }

    /** The lines of the file, without the time that each run took. */
    private List<String> outcomes(String threads) throws IOException {
        Path kept = directory.resolve(threads);
        String[] words = smallest("--configurations", "swim,own-defaults", "--results", kept.toString(), "--threads");
        assertThat(run(with(words, threads))).isZero();
        return Files.readAllLines(kept).stream()
                .map(line -> line.substring(0, line.lastIndexOf(',')))
                .toList();
    }

    @Test
    void invalidValuesAreRejectedWithTheAllowedOnes() {
        assertThat(run("--members", "3")).isEqualTo(2);
        assertThat(err.toString()).contains("--members is [3], but must be some of [1, 4, 8,");
        assertThat(run("--experiment", "none")).isEqualTo(2);
        assertThat(err.toString()).contains("expected one of [THRESHOLD, INTERVAL, TUNING, PAUSE, ALL]");
        assertThat(run("--configurations", "raft")).isEqualTo(2);
        assertThat(err.toString()).contains("--configurations is [raft], but must be some of [swim, lha-probe,");
        assertThat(run("--threads", "0")).isEqualTo(2);
        assertThat(err.toString()).contains("--threads is 0, but must be 1 or more");
    }

    private int run(String... words) {
        out.getBuffer().setLength(0);
        return GossipSimulator.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(Stream.concat(Stream.of("lifeguard"), Arrays.stream(words))
                        .toArray(String[]::new));
    }

    /** The smallest experiment, with one run for each configuration. */
    private static String[] smallest(String... more) {
        return Stream.concat(
                        Stream.of(
                                "--experiment",
                                "threshold",
                                "--members",
                                "1",
                                "--lengths",
                                "128",
                                "--repetitions",
                                "1"),
                        Arrays.stream(more))
                .toArray(String[]::new);
    }

    private static String[] with(String[] words, String last) {
        String[] all = Arrays.copyOf(words, words.length + 1);
        all[words.length] = last;
        return all;
    }
}
