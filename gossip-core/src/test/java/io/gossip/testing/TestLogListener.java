package io.gossip.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Keeps the build quiet. It sends what a test class prints to {@code target/test-logs/CLASS.log}, and shows the end of
 * that file on the console if a test fails. JUnit finds it through {@code META-INF/services} in each module that
 * depends on the core's test jar.
 *
 * <p>Surefire's {@code redirectTestOutputToFile} is not enough: it shows nothing on a failure, and it buffers its
 * files, so the log of a hanging test is lost when the build is killed.
 */
public final class TestLogListener implements TestExecutionListener {

    static final int MAX_REPORTS = 20;
    static final int MAX_LOG_LINES = 200;
    private static final int MAX_EXCEPTION_LINES = 50;
    private static final int MAX_LINE_LENGTH = 500;

    private final boolean enabled;
    private final TestLogFile log;
    private PrintStream console = System.out;
    private boolean redirected;
    private int failures;

    /** The root POM sets the first property. An IDE may copy it from there, but only Maven sets the second. */
    public TestLogListener() {
        this(
                Boolean.getBoolean("test.log.quiet") && System.getProperty("surefire.test.class.path") != null,
                new TestLogFile(Path.of("target", "test-logs")));
    }

    TestLogListener(boolean enabled, TestLogFile log) {
        this.enabled = enabled;
        this.log = log;
    }

    /** Not in the constructor, which also runs in Maven's own JVM. A test JVM may run several plans. */
    @Override
    public synchronized void testPlanExecutionStarted(TestPlan plan) {
        if (enabled && !redirected) {
            redirected = true;
            console = System.out;
            PrintStream stream = new PrintStream(log, true, UTF_8);
            System.setOut(stream);
            System.setErr(stream);
        }
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (!enabled) {
            return;
        }
        // Its ID names the engine and the class. A @Nested class has a longer ID, and shares the file of its outer
        // class.
        if (test.getUniqueIdObject().getSegments().size() == 2
                && test.getSource().orElse(null) instanceof ClassSource source) {
            log.open(source.getClassName());
        }
        log.println("--- " + test.getDisplayName());
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (!enabled || result.getStatus() != TestExecutionResult.Status.FAILED) {
            return;
        }
        String report = "FAILED: " + test.getDisplayName() + ", see " + log.path();
        String trace = result.getThrowable().map(TestLogListener::stackTrace).orElse("");
        if (++failures <= MAX_REPORTS) {
            List<String> lines = withoutForeignFrames(log.tail()).toList();
            report += indent(lines.stream().skip(Math.max(0, lines.size() - MAX_LOG_LINES)))
                    + indent(withoutForeignFrames(trace).limit(MAX_EXCEPTION_LINES));
        }
        // One call, so that the reports of several test JVMs do not mix.
        console.println(report);
        log.println(trace);
    }

    private static String stackTrace(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    private static Stream<String> withoutForeignFrames(String text) {
        return text.lines().filter(line -> !line.matches("\t+at .*") || line.contains("io.gossip."));
    }

    private static String indent(Stream<String> lines) {
        return lines.map(line -> "\n    " + line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)))
                .collect(Collectors.joining());
    }
}
