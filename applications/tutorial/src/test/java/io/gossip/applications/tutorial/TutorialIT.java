package io.gossip.applications.tutorial;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.gossip.applications.tutorial.Page.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code docs/tutorial.md} as a reader would. Each of its two machines is a network namespace. */
class TutorialIT {

    private static final String FIRST = "tutorial-1-" + ProcessHandle.current().pid();
    private static final String SECOND = "tutorial-2-" + ProcessHandle.current().pid();

    @TempDir
    private Path folder;

    @Test
    void everyCommandPrintsWhatThePageShows() throws IOException {
        assumeThat(System.getProperty("os.name") + " as " + System.getProperty("user.name"))
                .isEqualTo("Linux as root");
        List<Step> steps = Page.steps(Path.of("../../docs/tutorial.md"));
        assertThat(steps).anyMatch(step -> isKill(step) && step.output().isPresent());

        try (Terminal host = new Terminal(folder.resolve("host"), "bash")) {
            try {
                host.run("""
                        for machine in %1$s %2$s; do ip netns add $machine; ip -n $machine link set lo up; done
                        ip -n %1$s link add lan type veth peer name lan netns %2$s
                        ip -n %1$s address add 10.0.0.7/24 dev lan; ip -n %1$s link set lan up
                        ip -n %2$s address add 10.0.0.8/24 dev lan; ip -n %2$s link set lan up""".formatted(FIRST, SECOND));
                follow(steps);
            } catch (AssertionError | RuntimeException e) {
                System.out.println(host.run("find .. -name '*.log' -exec tail -n 30 {} +"));
                throw e;
            } finally {
                host.run("""
                        for machine in %s %s; do
                            while kill -9 $(ip netns pids $machine) 2> /dev/null; do sleep 0.1; done
                            ip netns del $machine
                        done""".formatted(FIRST, SECOND));
            }
        }
    }

    private void follow(List<Step> steps) throws IOException {
        try (Terminal first = logIn(FIRST);
                Terminal second = logIn(SECOND)) {
            for (Step step : steps) {
                if (step.prose().contains("Copy the folder `tutorial`")) {
                    second.run("cp -r ../" + FIRST + "/tutorial .");
                }
                perform(step, step.prose().contains("On the second machine") ? second : first);
            }
        }
    }

    private static void perform(Step step, Terminal terminal) throws IOException {
        if (step.file().isPresent()) {
            terminal.run("cat > %s <<'EOF'\n%sEOF".formatted(step.file().get(), step.code()));
            return;
        }
        assertThat(step.language()).as(step.code()).isEqualTo("sh");
        if (step.output().isEmpty()) {
            terminal.run(step.code());
        } else if (isKill(step)) {
            // No second try, because the page promises that no call fails.
            check(step, terminal);
        } else {
            await().atMost(Duration.ofMinutes(5))
                    .pollInSameThread()
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> check(step, terminal));
        }
    }

    /** Either instance may get the first call, so the order of the lines is free. Three dots stand for any text. */
    private static void check(Step step, Terminal terminal) throws IOException {
        String shown = Pattern.quote(sorted(step.output().orElseThrow())).replace("...", "\\E.*\\Q");
        assertThat(sorted(terminal.run(step.code()))).as(step.code()).matches(shown);
    }

    private static String sorted(String lines) {
        return lines.lines().sorted().collect(joining("\n"));
    }

    private static boolean isKill(Step step) {
        return step.code().startsWith("kill -9");
    }

    /** Maven works offline, each machine has its own temporary files, and the timeouts allow for a busy host. */
    private Terminal logIn(String machine) throws IOException {
        Terminal terminal = new Terminal(folder.resolve(machine), "ip", "netns", "exec", machine, "bash");
        terminal.run("""
                mvn() { command mvn --offline -Dmaven.repo.local='%s' "$@"; }
                export JDK_JAVA_OPTIONS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.io.tmpdir=$(mktemp -d -p '%s')"
                export SPRING_HTTP_CLIENTS_CONNECTTIMEOUT=1m SPRING_HTTP_CLIENTS_READTIMEOUT=1m no_proxy=localhost""".formatted(System.getProperty("localRepository"), folder));
        return terminal;
    }
}
