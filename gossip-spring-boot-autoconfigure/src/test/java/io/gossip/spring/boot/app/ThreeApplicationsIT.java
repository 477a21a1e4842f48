package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.testing.FreePorts;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;

/** Three applications on one machine, without seeds or addresses, find each other and notice when one is gone. */
@Tag("slow")
class ThreeApplicationsIT {

    private static final Duration FOUND_WITHIN = Duration.ofSeconds(2);
    private static final Duration GONE_AFTER_CLOSE_WITHIN = Duration.ofSeconds(1);

    /**
     * Maximum time that a killed instance stays listed in a cluster of three with the LAN profile:
     *
     * <ul>
     *   <li>3 s until the next probe: each survivor probes one member per second in shuffled rounds of two, and another
     *       probe may be in progress;
     *   <li>1 s for the probe, which takes its whole interval;
     *   <li>4 s for the suspicion: there are too few members to confirm it, so its minimum applies at once, which is
     *       4 x log10(n) s, but at least 4 s;
     *   <li>0.2 s, a gossip interval, until the other survivor learns of the failure;
     *   <li>1 s for a busy build machine.
     * </ul>
     */
    private static final Duration GONE_AFTER_KILL_WITHIN = Duration.ofMillis(3000 + 1000 + 4000 + 200 + 1000);

    private final int gossipPort = FreePorts.first();
    private final List<ConfigurableApplicationContext> applications = new ArrayList<>();

    @AfterEach
    void closeAll() {
        applications.forEach(ConfigurableApplicationContext::close);
    }

    @Test
    void applicationsFindEachOtherAndNoticeAShutdown(TestReporter reporter) throws Exception {
        start();
        start();
        start();
        long lastStarted = System.nanoTime();
        within(FOUND_WITHIN).until(() -> applications.stream().allMatch(application -> instances(application) == 3));
        reporter.publishEntry("all found after the last start", millisSince(lastStarted));

        ConfigurableApplicationContext third = applications.remove(2);
        long closed = System.nanoTime();
        Thread closing = new Thread(third::close, "closing");
        closing.start();
        within(GONE_AFTER_CLOSE_WITHIN)
                .until(() -> applications.stream().allMatch(application -> instances(application) == 2));
        reporter.publishEntry("gone after close", millisSince(closed));

        closing.join();
        within(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(statusesSeenBy(applications.get(0)))
                        .containsExactlyInAnyOrder(MemberStatus.ALIVE, MemberStatus.ALIVE, MemberStatus.LEFT));
    }

    @Test
    void applicationsNoticeAKill(TestReporter reporter) throws Exception {
        start();
        start();
        Process third = new ProcessBuilder(command())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)
                .start();
        try {
            within(Duration.ofSeconds(60))
                    .until(() -> applications.stream().allMatch(application -> instances(application) == 3));

            third.destroyForcibly();
            long killed = System.nanoTime();
            within(GONE_AFTER_KILL_WITHIN)
                    .until(() -> applications.stream().allMatch(application -> instances(application) == 2));
            reporter.publishEntry("gone after kill", millisSince(killed));

            assertThat(statusesSeenBy(applications.get(0)))
                    .containsExactlyInAnyOrder(MemberStatus.ALIVE, MemberStatus.ALIVE, MemberStatus.FAILED);
        } finally {
            third.destroyForcibly();
        }
    }

    private void start() {
        applications.add(TestApplication.start("inventory", gossipPort));
    }

    private List<String> command() {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                TestApplication.class.getName()));
        command.addAll(TestApplication.arguments("inventory", gossipPort));
        return command;
    }

    private static int instances(ConfigurableApplicationContext application) {
        return application
                .getBean(DiscoveryClient.class)
                .getInstances("inventory")
                .size();
    }

    private static List<MemberStatus> statusesSeenBy(ConfigurableApplicationContext application) {
        return application.getBean(Serf.class).members().stream()
                .map(member -> member.status())
                .toList();
    }

    private static ConditionFactory within(Duration duration) {
        return await().atMost(duration).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5));
    }

    private static String millisSince(long nanoTime) {
        return (System.nanoTime() - nanoTime) / 1_000_000 + " ms";
    }
}
