package io.gossip.applications.eureka;

import static io.gossip.applications.eureka.Applications.Registry.EUREKA;
import static io.gossip.applications.eureka.Applications.Registry.GOSSIP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.gossip.GossipNode;
import io.gossip.serf.MemberStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.netflix.eureka.serviceregistry.EurekaRegistration;
import org.springframework.cloud.netflix.eureka.serviceregistry.EurekaServiceRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import tools.jackson.databind.JsonNode;

/**
 * The short path of the migration, with real programs. It is one test, because starting them takes most of the time.
 * Calls go on throughout, and none is repeated, so that each wrong list of instances shows.
 */
class EurekaRegistryIT {

    private static final int LEASE_SECONDS = 20;
    private static final String PASSWORD = "open-sesame";
    private static final String NO_RETRIES = "spring.cloud.loadbalancer.retry.enabled=false";
    private static final String[] ALL = {"boot-3", "boot-4", "go", "node", "python", "starter"};

    private final Programs programs = new Programs();
    private final Applications applications = new Applications(17_100);
    private final List<Caller> callers = new ArrayList<>();
    private final Agent a = new Agent("agent-a");
    private final Agent b = new Agent("agent-b");
    private final int boot3Port = programs.freePort();
    private final int prometheusPort = programs.freePort();
    private final String agentUrls = a.url() + "," + b.url();
    private final String seeds = "gossip.seeds=127.0.0.1:" + a.gossipPort + ",127.0.0.1:" + b.gossipPort;
    private final List<String> pointedAtAgents = List.of(
            "eureka.client.service-url.defaultZone=" + agentUrls,
            "eureka.client.registry-fetch-interval-seconds=1",
            "eureka.instance.hostname=localhost",
            "eureka.instance.lease-renewal-interval-in-seconds=2",
            // A client that is slow once would otherwise wait for up to ten intervals.
            "eureka.client.heartbeat-executor-exponential-back-off-bound=1",
            "eureka.client.cache-refresh-executor-exponential-back-off-bound=1",
            "eureka.instance.lease-expiration-duration-in-seconds=" + LEASE_SECONDS,
            "spring.cloud.loadbalancer.cache.enabled=false",
            NO_RETRIES);

    private Process boot3;
    private Process python;
    private Process node;
    private Process go;
    private ConfigurableApplicationContext movedShop;
    private ConfigurableApplicationContext starterShop;

    @AfterEach
    @SuppressWarnings("try") // only closes them
    void closeAll() {
        try (programs;
                applications) {
            assertAll(callers.stream().map(caller -> caller::close));
        }
    }

    @Test
    void noCallFailsFromAEurekaServerToAgentsThatAreKilledInTurn(@TempDir Path folder) throws Exception {
        moveClientsOneByOne();
        Overrides.assertThatEveryUrlWorksForEveryInstance(
                new Endpoint(applications.eurekaUrl()), new Endpoint(a.url()), new Endpoint(b.url()));
        applications.stopEurekaServer();
        startPrometheus(folder);
        addOtherLanguagesAndTheStarter();
        prometheusScrapesAllInstances();
        prometheusReadsAnIpv6Host();
        killEachAgentInTurn();
        instancesGoWhenTheyCancelOrStopRenewing();
    }

    private void moveClientsOneByOne() throws IOException {
        String[] besideEureka = {
            "gossip.agent.eureka.servers=" + applications.eurekaUrl(), "gossip.agent.eureka.warm-up=0s"
        };
        a.start(besideEureka);
        b.start(besideEureka);
        var first = applications.start("inventory", "old-1", EUREKA);
        var second = applications.start("inventory", "old-2", EUREKA, "eureka.instance.metadata-map.build_id=7");
        var oldShop = applications.start("shop", "shop-old", EUREKA, NO_RETRIES);
        awaitInstances(oldShop, "old-1", "old-2");
        callers.add(new Caller(oldShop));
        a.awaitAnswers();
        b.awaitAnswers();
        patiently()
                .untilAsserted(
                        () -> assertThat(a.xml()).as("spelt as by Eureka").contains("<build__id>7</build__id>"));
        assertThat(RestClient.create()
                        .get()
                        .uri(applications.eurekaUrl() + "apps")
                        .retrieve()
                        .body(String.class))
                .contains("<build__id>7</build__id>");

        boot3 = programs.jar(
                "boot-3",
                "target/clients/spring-boot-3/target/spring-boot-3.jar",
                Stream.concat(
                                pointedAtAgents.stream(),
                                Stream.of(
                                        "spring.application.name=inventory",
                                        "server.port=" + boot3Port,
                                        "eureka.instance.instance-id=boot-3"))
                        .toList());
        movedShop = startMoved("shop", "shop-moved");
        awaitInstances(movedShop, "old-1", "old-2", "boot-3");
        callers.add(new Caller(movedShop));
        callers.add(callerAt(boot3Port));
        allReach("old-1", "old-2", "boot-3");

        // Callers on either side learn when an instance on the other side is taken out.
        var interim = startMoved("inventory", "interim");
        allReach("old-1", "old-2", "boot-3", "interim");
        Stream.of(first, second, interim).forEach(EurekaRegistryIT::takeOutOfService);
        startMoved("inventory", "boot-4");
        awaitInstances(oldShop, "boot-3", "boot-4");
        awaitInstances(movedShop, "boot-3", "boot-4");
        allReach("boot-3", "boot-4");
        callers.remove(0).close();
        Stream.of(first, second, interim, oldShop).parallel().forEach(ConfigurableApplicationContext::close);
        patiently().untilAsserted(() -> assertThat(a.xml() + b.xml()).doesNotContain("interim"));
    }

    private void addOtherLanguagesAndTheStarter() throws IOException {
        List<Integer> ports = List.of(programs.freePort(), programs.freePort(), programs.freePort());
        String lease = "" + LEASE_SECONDS;
        python = programs.start(
                "python", "python3", "src/clients/python/inventory.py", agentUrls, "" + ports.get(0), lease);
        node = programs.start("node", "node", "src/clients/node/inventory.js", agentUrls, "" + ports.get(1), lease);
        go = programs.start("go", "target/go-inventory", agentUrls, "" + ports.get(2), lease);
        applications.start("inventory", "starter", GOSSIP, seeds, "gossip.registration.instance-id=starter");
        starterShop = applications.start("shop", "shop-starter", GOSSIP, seeds, NO_RETRIES);
        awaitInstances(starterShop, ALL);
        callers.add(new Caller(starterShop));
        ports.forEach(port -> callers.add(callerAt(port)));
        allReach(ALL);
        assertThat(instances(starterShop))
                .anyMatch(instance -> "python".equals(instance.getMetadata().get("language")));
    }

    private void startPrometheus(Path folder) throws IOException {
        Path configuration = Files.writeString(folder.resolve("prometheus.yml"), """
                scrape_configs:
                  - job_name: eureka
                    scrape_interval: 3s
                    eureka_sd_configs:
                      - server: http://127.0.0.1:%d/eureka
                        refresh_interval: 1s
                        basic_auth: {username: prometheus, password: %s}
                    relabel_configs:
                      - {source_labels: [__meta_eureka_app_name], regex: INVENTORY, action: keep}
                      - {source_labels: [__meta_eureka_app_instance_id], target_label: id}
                      - {source_labels: [__meta_eureka_app_instance_metadata_language], target_label: language}
                """.formatted(a.eurekaPort, PASSWORD));
        programs.start(
                "prometheus",
                "prometheus",
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + folder.resolve("data"),
                "--web.listen-address=127.0.0.1:" + prometheusPort);
    }

    private void prometheusScrapesAllInstances() {
        patiently().untilAsserted(() -> {
            JsonNode scraped = RestClient.create()
                    .get()
                    .uri("http://127.0.0.1:" + prometheusPort + "/api/v1/query?query=running")
                    .retrieve()
                    .requiredBody(JsonNode.class);
            assertThat(scraped.findValuesAsString("id")).containsExactlyInAnyOrder(ALL);
            assertThat(scraped.findValuesAsString("language")).containsExactly("python");
        });
    }

    /** The agent lists a member's IPv6 address in brackets, as Java's clients need it. */
    private void prometheusReadsAnIpv6Host() {
        Endpoint agent = new Endpoint(a.url());
        agent.register(Endpoint.instance("IPV6").put("hostName", "[::1]"));
        patiently()
                .untilAsserted(() -> assertThat(RestClient.create()
                                .get()
                                .uri("http://127.0.0.1:" + prometheusPort + "/api/v1/targets?state=dropped")
                                .retrieve()
                                .requiredBody(JsonNode.class)
                                .findValuesAsString("__address__"))
                        .contains("[::1]:8080"));
        assertThat(agent.fields("apps/IPV6")).containsEntry("hostName", "[::1]");
    }

    /** Whichever agent a client renews at, it loses it. Python's client begins with the first. */
    private void killEachAgentInTurn() throws IOException {
        a.kill();
        everyInstanceStaysListedOnceUntil(a::hasFailed);
        long failed = System.nanoTime();
        everyInstanceStaysListedOnceUntil(
                () -> Duration.ofNanos(System.nanoTime() - failed).toSeconds() > LEASE_SECONDS);

        a.start("gossip.agent.eureka.warm-up=1h");
        everyInstanceStaysListedOnceUntil(a::answers);
        b.kill();
        everyInstanceStaysListedOnceUntil(b::hasFailed);
        allReach(ALL);
    }

    private void everyInstanceStaysListedOnceUntil(Callable<Boolean> end) {
        patiently().pollInterval(Duration.ofMillis(50)).until(() -> {
            assertThat(ids(movedShop)).containsExactlyInAnyOrder(ALL);
            assertThat(ids(starterShop)).containsExactlyInAnyOrder(ALL);
            return end.call();
        });
    }

    private void instancesGoWhenTheyCancelOrStopRenewing() {
        callers.forEach(Caller::close);
        python.destroyForcibly();
        go.destroyForcibly();
        node.destroy();
        boot3.destroy();
        awaitInstances(starterShop, "boot-4", "starter");
        awaitInstances(movedShop, "boot-4", "starter");
    }

    private ConfigurableApplicationContext startMoved(String service, String who) {
        return applications.start(service, who, EUREKA, pointedAtAgents.toArray(String[]::new));
    }

    private static void takeOutOfService(ConfigurableApplicationContext application) {
        application
                .getBean(EurekaServiceRegistry.class)
                .setStatus(application.getBean(EurekaRegistration.class), "OUT_OF_SERVICE");
    }

    /** Waits until the process has started and made its first call. */
    private static Caller callerAt(int port) {
        RestClient client = RestClient.create("http://127.0.0.1:" + port + "/call");
        patiently().until(() -> client.get().retrieve().body(String.class) != null);
        return new Caller(port);
    }

    private void allReach(String... instances) {
        callers.forEach(caller -> caller.reaches(instances));
    }

    private static List<ServiceInstance> instances(ConfigurableApplicationContext application) {
        return application.getBean(DiscoveryClient.class).getInstances("inventory");
    }

    private static List<String> ids(ConfigurableApplicationContext application) {
        return instances(application).stream()
                .map(ServiceInstance::getInstanceId)
                .toList();
    }

    private static void awaitInstances(ConfigurableApplicationContext application, String... ids) {
        patiently().untilAsserted(() -> assertThat(ids(application)).containsExactlyInAnyOrder(ids));
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptionsInstanceOf(RestClientException.class)
                .dontCatchUncaughtExceptions();
    }

    private final class Agent {

        private final String name;
        private final int gossipPort = programs.freePort();
        private final int eurekaPort = programs.freePort();
        private final RestClient client = RestClient.builder()
                .baseUrl("http://127.0.0.1:" + eurekaPort + "/eureka/apps")
                .defaultHeaders(headers -> headers.setBasicAuth("test", PASSWORD))
                .build();
        private Process process;
        private int starts;

        Agent(String name) {
            this.name = name;
        }

        String url() {
            return "http://eureka:" + PASSWORD + "@127.0.0.1:" + eurekaPort + "/eureka/";
        }

        void start(String... further) throws IOException {
            List<String> properties = new ArrayList<>(List.of(
                    "gossip.node-name=" + name,
                    "gossip.bind-port=" + gossipPort,
                    seeds,
                    "server.port=0",
                    "gossip.agent.eureka.enabled=true",
                    "gossip.agent.eureka.address=127.0.0.1",
                    "gossip.agent.eureka.port=" + eurekaPort,
                    "gossip.agent.eureka.password=" + PASSWORD));
            properties.addAll(List.of(further));
            process = programs.jar(name + "-" + ++starts, "target/gossip-agent.jar", properties);
        }

        String xml() {
            return client.get().accept(MediaType.APPLICATION_XML).retrieve().requiredBody(String.class);
        }

        /** Its first answer must be complete. */
        boolean answers() {
            assertThat(xml())
                    .contains(
                            Stream.of(ALL).map(id -> "<instanceId>" + id + "<").toList());
            return true;
        }

        void awaitAnswers() {
            patiently().until(() -> !xml().isEmpty());
        }

        void kill() {
            process.destroyForcibly().onExit().join();
        }

        boolean hasFailed() {
            return starterShop.getBean(GossipNode.class).serf().members().stream()
                    .anyMatch(member -> member.name().equals(name) && member.status() == MemberStatus.FAILED);
        }
    }
}
