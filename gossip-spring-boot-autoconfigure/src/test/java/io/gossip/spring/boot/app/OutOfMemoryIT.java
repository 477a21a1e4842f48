package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.serf.MemberEvent;
import io.gossip.testing.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;

/** An application in a JVM of its own fills its heap for a few seconds, as a job that loads too many rows does. */
@Tag("slow")
class OutOfMemoryIT {

    private static final Duration SOON = Duration.ofMinutes(3);

    @Test
    void theApplicationIsListedAndFollowsTheClusterAgain(@TempDir Path folder) throws Exception {
        Path log = folder.resolve("log");
        try (GossipNode seed = offering("stock")) {
            String address = seed.advertisedAddress().toString();
            Process reports = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx48m",
                            "-XX:+UseG1GC",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Reports.class.getName(),
                            "--spring.application.name=reports",
                            // Tomcat's threads could die too.
                            "--spring.main.web-application-type=none",
                            "--gossip.registration.port=1",
                            "--gossip.bind-port=" + FreePorts.first(),
                            "--gossip.seeds=" + address)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                await().atMost(SOON)
                        .untilAsserted(() -> assertThat(Files.readString(log)).contains("It sees [reports, stock]"));

                try (GossipNode late = offering("late", address)) {
                    await().atMost(SOON).untilAsserted(() -> {
                        assertThat(Files.readString(log)).contains("It sees [late, reports, stock]");
                        assertThat(late.catalog().instances("reports")).hasSize(1);
                    });
                }
            } finally {
                reports.destroyForcibly();
            }
        }
    }

    private static GossipNode offering(String service, String... seeds) {
        return Gossip.builder()
                .bind("127.0.0.1", 0)
                .joinLocalNodes(false)
                .seeds(seeds)
                .tags(Map.of("service", service, "port", "80"))
                .start();
    }

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Reports {

        private static Object[] rows;

        public static void main(String[] arguments) throws InterruptedException {
            ConfigurableApplicationContext context = SpringApplication.run(Reports.class, arguments);
            GossipNode node = context.getBean(GossipNode.class);
            DiscoveryClient discovery = context.getBean(DiscoveryClient.class);
            discovery.getServices();
            AtomicBoolean replaced = new AtomicBoolean();
            node.serf().subscribe(event -> {
                if (event instanceof MemberEvent member && member.type() == MemberEvent.Type.REAP) {
                    replaced.set(true);
                }
            });
            while (node.failure().isEmpty() && !replaced.get()) {
                fillTheHeap();
                Thread.sleep(2_000);
            }
            while (true) {
                System.out.println("It sees " + discovery.getServices());
                Thread.sleep(500);
            }
        }

        private static void fillTheHeap() throws InterruptedException {
            for (int size = 1 << 20; size > 0; size /= 8) {
                try {
                    while (true) {
                        rows = new Object[] {rows, new byte[size]};
                    }
                } catch (OutOfMemoryError full) {
                    // smaller rows may still fit
                }
            }
            Thread.sleep(1_500);
            rows = null;
        }
    }
}
