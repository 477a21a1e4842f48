package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.testing.Hosts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** The agent on a host that, like a Mac, has its name neither in a variable nor in {@code /proc}. */
@Tag("slow")
class OwnHostIT {

    @TempDir
    private Path folder;

    /** The JVM's file of hosts is a pipe without a writer, so any look-up would wait for ever. */
    @ParameterizedTest
    @ValueSource(strings = {"--server.port=-1", "--server.port=0"})
    void startsWithoutLookingUpAnyName(String option) throws Exception {
        assertThat(start("mkfifo hosts", option)).contains("started anns-mac.local-7946 ");
    }

    @Test
    void aSettingMayReferToSpringCloudsNameAndAddressOfTheHost() throws Exception {
        assertThat(start(
                        "ip address add 10.7.0.1/24 dev eth0; echo 10.7.0.1 web3.test >hosts",
                        "--server.port=-1",
                        "--spring.cloud.inetutils.timeout-seconds=60",
                        "--gossip.node-name=${spring.cloud.client.hostname}-${spring.cloud.client.ip-address}"))
                .contains("started web3.test-10.7.0.1 ");
    }

    private String start(String preparation, String... options) throws Exception {
        String script = preparation + "; hostname anns-mac.local; mount --bind /dev/null /proc/sys/kernel/hostname;"
                + " exec env -u HOSTNAME \"$0\" -XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=hosts -Djava.io.tmpdir=. \"$@\"";
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Path output = folder.resolve("output");
        try (Hosts hosts = Hosts.create("a")) {
            ProcessBuilder builder =
                    hosts.command("a", List.of("unshare", "--mount", "--uts", "sh", "-ec", script, java));
            builder.command().addAll(List.of("-cp", System.getProperty("java.class.path"), Program.class.getName()));
            builder.command().addAll(List.of(options));
            Process agent = builder.directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                await().atMost(Duration.ofMinutes(2))
                        .untilAsserted(() -> assertThat(agent.isAlive())
                                .as(Files.readString(output))
                                .isFalse());
            } finally {
                agent.destroyForcibly().waitFor();
            }
        }
        return Files.readString(output);
    }

    /** Starts an agent, prints its name, and stops it. */
    static final class Program {

        private Program() {}

        public static void main(String[] options) {
            try (ConfigurableApplicationContext agent =
                    GossipAgent.application().run(options)) {
                System.out.println("started "
                        + agent.getBean(GossipNode.class).serf().self().name() + " ");
            }
        }
    }
}
