package io.gossip.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

@Isolated("replaces System.out")
class TestLogListenerTest {

    private static final String EXAMPLE = "an example that TestLogListenerTest runs";

    @TempDir
    Path directory;

    @Test
    void aPassingTestPrintsToItsFileAndNotToTheConsole() {
        assertThat(consoleOf(Passes.class, true)).isEmpty();
        assertThat(logOf(Passes.class)).content().containsSubsequence("--- prints()", "to out", "to err");
    }

    @Test
    void aDisabledListenerLeavesTheOutputOnTheConsole() {
        assertThat(consoleOf(Passes.class, false)).contains("to out", "to err");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aFailingTestShowsTheEndOfItsLogAndItsException() {
        String console = consoleOf(Fails.class, true);

        assertThat(console)
                .containsSubsequence(
                        "FAILED: fails()", logOf(Fails.class).toString(), "line 999", "the failure", "the cause")
                .doesNotContain("line " + (999 - TestLogListener.MAX_LOG_LINES), "at java.base");
        assertThat(logOf(Fails.class)).content().contains("line 0", "line 999", "the cause", "at java.base");
    }

    @Test
    void aClassThatDoesNotStartShowsItsLog() {
        assertThat(consoleOf(DoesNotStart.class, true)).containsSubsequence("FAILED: ", "starting", "no start");
    }

    @Test
    void manyFailuresAreAllNamedButShowALimitedNumberOfLogs() {
        assertThat(consoleOf(FailsOften.class, true).split("(?m)^(?=FAILED: )"))
                .hasSize(30)
                .filteredOn(report -> report.contains("an attempt"))
                .hasSize(TestLogListener.MAX_REPORTS);
    }

    private Path logOf(Class<?> example) {
        return directory.resolve(example.getName() + ".log");
    }

    private String consoleOf(Class<?> example, boolean enabled) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        System.setOut(new PrintStream(console, true, UTF_8));
        System.setErr(System.out);
        try (TestLogFile log = new TestLogFile(directory)) {
            LauncherFactory.create(LauncherConfig.builder()
                            .enableTestExecutionListenerAutoRegistration(false)
                            .build())
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(example))
                                    .configurationParameter("junit.jupiter.conditions.deactivate", "*DisabledCondition")
                                    .build(),
                            new TestLogListener(enabled, log));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        return console.toString(UTF_8);
    }

    @Disabled(EXAMPLE)
    static class Passes {
        @Test
        void prints() {
            System.out.println("to out");
            System.err.println("to err");
        }
    }

    @Disabled(EXAMPLE)
    static class Fails {
        @Test
        void fails() {
            Thread.currentThread().interrupt();
            for (int i = 0; i < 1000; i++) {
                System.out.println("line " + i);
            }
            // Through the JDK, so that the stack trace has a foreign frame.
            List.of("the failure").forEach(message -> {
                throw new AssertionError(message, new IllegalStateException("the cause"));
            });
        }
    }

    @Disabled(EXAMPLE)
    static class DoesNotStart {
        @BeforeAll
        static void start() {
            System.out.println("starting");
            throw new IllegalStateException("no start");
        }

        @Test
        void isNotReached() {}
    }

    @Disabled(EXAMPLE)
    static class FailsOften {
        @RepeatedTest(30)
        void fails() {
            System.out.println("an attempt");
            throw new AssertionError("the failure");
        }
    }
}
