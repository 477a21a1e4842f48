package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No periodic task of the starter or the agent may end silently. */
class PeriodicTasksTest {

    /** An {@code Error} ends their periodic tasks, and those that schedule themselves again, without a word. */
    private static final String SCHEDULERS = "\\b(ScheduledExecutorService|ScheduledThreadPoolExecutor|TaskScheduler"
            + "|new\\w*Scheduled\\w+|scheduleAtFixedRate|scheduleWithFixedDelay|schedulePeriodically"
            + "|TimerTask|Flux\\.interval)\\b|@Scheduled";

    @ParameterizedTest
    @ValueSource(strings = {"gossip-spring-boot-autoconfigure", "gossip-agent"})
    void workIsRepeatedByAPollerAndNotByAScheduler(String module) throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "main", "java"))) {
            sources = files.filter(Files::isRegularFile).toList();
        }

        assertThat(sources)
                .isNotEmpty()
                .allSatisfy(source -> assertThat(Files.readAllLines(source))
                        .as("%s, which should use Poller", source)
                        .noneMatch(line -> line.matches(".*(" + SCHEDULERS + ").*")));
    }

    /** The threads of the web server do not survive that error. */
    @ParameterizedTest
    @ValueSource(strings = {"Containerfile", "prepare-agent", "gossip-agent.service"})
    void theAgentIsDeployedToExitWhenItRunsOutOfMemory(String file) throws IOException {
        assertThat(Files.readAllLines(Path.of("..", "deploy", file)))
                .anyMatch(line -> !line.startsWith("#") && line.contains("-XX:+ExitOnOutOfMemoryError"));
    }

    @Test
    void theImageOfAnApplicationKeepsTheDefaultOfJava() throws IOException {
        assertThat(Files.readString(Path.of("..", "deploy", "Containerfile")).split("(?m)^FROM "))
                .filteredOn(stage -> stage.contains("-XX:+ExitOnOutOfMemoryError"))
                .singleElement()
                .matches(stage -> stage.startsWith("application AS agent"));
    }
}
