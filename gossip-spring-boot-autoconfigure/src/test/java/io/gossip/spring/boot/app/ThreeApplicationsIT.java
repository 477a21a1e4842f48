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
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;

/** Three applications on one machine, without seeds or addresses, find each other and notice when one is gone. */
@Tag("slow")
class ThreeApplicationsIT {

    private final int gossipPort = FreePorts.first();
    private final List<ConfigurableApplicationContext> applications = new ArrayList<>();

    @AfterEach
    void closeAll() {
        applications.forEach(ConfigurableApplicationContext::close);
    }

    @Test
    void applicationsFindEachOtherAndNoticeAShutdown() throws Exception {
        start();
        start();
        start();
        soon().until(() -> applications.stream().allMatch(application -> instances(application) == 3));

        ConfigurableApplicationContext third = applications.remove(2);
        Thread closing = new Thread(third::close, "closing");
        closing.start();
        soon().until(() -> applications.stream().allMatch(application -> instances(application) == 2));

        closing.join();
        soon().untilAsserted(() -> assertThat(statusesSeenBy(applications.get(0)))
                .containsExactlyInAnyOrder(MemberStatus.ALIVE, MemberStatus.ALIVE, MemberStatus.LEFT));
    }

    @Test
    void applicationsNoticeAKill() throws Exception {
        start();
        start();
        Process third = new ProcessBuilder(command())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)
                .start();
        try {
            soon().until(() -> applications.stream().allMatch(application -> instances(application) == 3));

            third.destroyForcibly();
            soon().until(() -> applications.stream().allMatch(application -> instances(application) == 2));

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

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(60));
    }
}
