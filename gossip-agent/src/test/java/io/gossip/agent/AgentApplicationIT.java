package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.spring.boot.GossipProperties;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

class AgentApplicationIT {

    private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

    @Test
    @Tag("slow")
    void aSidecarWithoutTheWholeApplicationLooksTheSameToTheCluster() throws IOException {
        GossipNode seed =
                Gossip.builder().bind("127.0.0.1", 0).encryptionKey(KEY).start();
        List<Map<String, String>> tags = new ArrayList<>();
        try (ServerSocket process = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress())) {
            for (String group : List.of("readiness", "all")) {
                try (ConfigurableApplicationContext sidecar = start(
                        "GOSSIP_REGISTRATION_METADATA_GRPC_PORT=9090 SERVER_PORT=" + process.getLocalPort(),
                        "--gossip.seeds=" + seed.advertisedAddress(),
                        "--gossip.node-name=" + group,
                        "--encrypt.key=secret",
                        "--gossip.encryption.key={cipher}"
                                + new EncryptorFactory().create("secret").encrypt(KEY),
                        "--gossip.agent.check=tcp://127.0.0.1:" + process.getLocalPort(),
                        "--gossip.tags.team=red",
                        "--spring.application.name=shop",
                        "--spring.cloud.loadbalancer.zone=north",
                        "--gossip.registration.health=" + group,
                        "--gossip.registration.instance-id=shop-1",
                        "--gossip.registration.drain-delay=0s",
                        "--gossip.registration.hinted-only=true",
                        "--gossip.registration.metadata.hint=canary")) {
                    assertThat(sidecar.containsBean("gossipDiscoveryClient")).isEqualTo(group.equals("all"));
                    await().until(() ->
                            member(seed, group).anyMatch(it -> it.tags().containsKey("service")));
                    member(seed, group).forEach(it -> tags.add(it.tags()));
                    await().alias("it tells the cluster page its service")
                            .until(() -> seed.serf().callReports().ask(List.of(group)).join().values().stream()
                                    .anyMatch(report -> report.application().equals("shop")));
                }
                await().until(() -> member(seed, group).allMatch(it -> it.status() == MemberStatus.LEFT));
            }
        } finally {
            seed.shutdown();
        }
        assertThat(tags.get(0))
                .containsEntry("zone", "north")
                .containsEntry("gRPC_port", "9090")
                .isEqualTo(tags.get(1));
    }

    @ParameterizedTest
    @CsvSource({
        "SERVER_PORT=-1, false",
        "GOSSIP_AGENT_FILE=target/cluster.json GOSSIP_AGENT_EUREKA_ENABLED=false, false",
        "SERVER_PORT=-1 GOSSIP_REGISTRATION_HEALTH=none, false",
        "'', true",
        "GOSSIP_AGENT_FILE=target/cluster.json SERVER_PORT=0, true",
        "SERVER_PORT=-1 GOSSIP_AGENT_EUREKA_ENABLED=yes, true",
        "SERVER_PORT=-1 SPRING_JMX_ENABLED=true, true",
        "SERVER_PORT=-1 MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE=diskSpace, true"
    })
    void serversAndHealthGroupsNeedTheWholeApplication(String variables, boolean whole) {
        ConfigurableEnvironment environment = Variables.environment(variables);
        ConfigurationPropertySources.attach(environment);
        assertThat(AgentDefaults.applyTo(environment)).isEmpty();

        assertThat(AgentApplication.needsWholeApplication(environment)).isEqualTo(whole);
    }

    @Test
    void theVariablesOfKubernetesServicesAreNoPropertiesButFillPlaceholders() {
        StringBuilder variables = new StringBuilder("GOSSIP_AGENT_FILE=target/cluster.json");
        for (String service : List.of(
                "GOSSIP_AGENT",
                "GOSSIP_AGENT_EUREKA",
                "GOSSIP_AGENT_EUREKA_SERVERS",
                "GOSSIP_AGENT_CHECK",
                "GOSSIP_AGENT_EUREKA_ADDRESS",
                "GOSSIP_REGISTRATION",
                "SERVER")) {
            variables.append("""
                     X_SERVICE_HOST=192.0.2.1 X_SERVICE_PORT=80 X_SERVICE_PORT_HTTP=80 X_PORT=tcp://192.0.2.1:80
                     X_PORT_80_TCP=tcp://192.0.2.1:80 X_PORT_80_TCP_PORT=80 X_PORT_80_TCP_ADDR=192.0.2.1
                    """.replace("X_", service + "_"));
        }

        try (ConfigurableApplicationContext agent = start(
                variables.toString(),
                "--gossip.seeds=",
                "--gossip.agent.eureka.enabled=true",
                "--gossip.agent.eureka.warm-up=0s",
                "--spring.config.import=classpath:io/gossip/agent/any-eureka-port.properties",
                "--gossip.tags.link=${GOSSIP_AGENT_EUREKA_PORT} ${gossip.agent.service.host}")) {
            assertThat(agent.getBean(GossipNode.class).serf().self().tags())
                    .containsEntry("link", "tcp://192.0.2.1:80 192.0.2.1");
        }
    }

    @Test
    void theNodeDoesNotAnswerTheCheckOfItsSidecar() {
        int port = 7945; // outside the ephemeral ports, and those of other tests and of a real cluster

        assertThatThrownBy(() -> start(
                                "",
                                "--gossip.seeds=",
                                "--gossip.bind-port=" + port,
                                "--gossip.registration.service-name=shop",
                                "--gossip.agent.check=tcp://127.0.0.1:" + port)
                        .close())
                .hasMessageEndingWith("whose gossip.bind-port is " + port);
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void filesOfSettingsKeepTheirPrecedenceAndAreNamedInTheLog(@TempDir Path folder, CapturedOutput log)
            throws IOException {
        Files.writeString(folder.resolve("gossip-agent.yaml"), "");
        Files.writeString(folder.resolve("gossip-agent.properties"), "gossip.tags.a=properties");
        Files.writeString(folder.resolve("gossip-agent.YML"), "gossip.tags: {a: yml, b: yml}");

        try (ConfigurableApplicationContext agent =
                start("SERVER_PORT=-1", "--gossip.seeds=", "--spring.config.location=" + folder + "/")) {
            assertThat(agent.getBean(GossipProperties.class).tags()).isEqualTo(Map.of("a", "properties", "b", "yml"));
        }
        assertThat(log)
                .contains("Read the settings in " + folder.resolve("gossip-agent.properties"))
                .containsIgnoringCase("Read the settings in " + folder.resolve("gossip-agent.YML"))
                .contains("The file " + folder.resolve("gossip-agent.yaml") + " is empty");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void takesTheTimersAndWarnsOnceOfEachUnknownOptionWithoutItsValue(CapturedOutput log) {
        try (ConfigurableApplicationContext agent = start(
                "SERVER_PORT=-1 GOSSIP_MEMBERLIST_SUSPICION_MULTIPLIER=7 GOSSIP_SERVICE_HOST=192.0.2.1",
                "--gossip.seeds=",
                "--gossip.agent.check-interval=2s",
                "--gossip.probe-interval=2s",
                "--gossip.colour=SECRET")) {
            assertThat(agent.getBean(GossipNode.class)
                            .serf()
                            .config()
                            .memberlist()
                            .suspicion()
                            .multiplier())
                    .isEqualTo(7);
        }
        assertThat(log.getAll()
                        .lines()
                        .filter(line -> line.contains("There is no property"))
                        .filter(line -> !line.contains("'gossip.test."))) // the build sets such a system property
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).endsWith("Did you mean gossip.memberlist.probe-interval?"),
                        line -> assertThat(line).endsWith("'gossip.colour', so it has no effect"));
        assertThat(log).doesNotContain("SECRET");
    }

    @Test
    void anAgentThatIsItsOwnSeedHasNobodyToWaitFor() {
        GossipNode node = Gossip.builder().bind("127.0.0.1", 0).start();
        try {
            String port = ":" + node.localAddress().getPort();
            Map.of(
                            "",
                            false,
                            "localhost" + port,
                            false,
                            "127.0.0.1:1",
                            true,
                            "127.0.0.1" + port + ",192.0.2.1" + port,
                            true)
                    .forEach((seeds, others) -> assertThat(PeriodicTasks.hasOtherSeeds(
                                    GossipProperties.of(new Binder(
                                            new MapConfigurationPropertySource(Map.of("gossip.seeds", seeds)))),
                                    node))
                            .as(seeds)
                            .isEqualTo(others));
        } finally {
            node.shutdown();
        }
    }

    private static Stream<Member> member(GossipNode node, String name) {
        return node.serf().members().stream().filter(member -> member.name().equals(name));
    }

    private static ConfigurableApplicationContext start(String variables, String... options) {
        SpringApplication application = GossipAgent.application();
        application.setEnvironment(Variables.environment("GOSSIP_BINDPORT=0 " + variables));
        return application.run(options);
    }
}
