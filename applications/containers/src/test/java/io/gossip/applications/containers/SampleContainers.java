package io.gossip.applications.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.InternetProtocol;
import com.github.dockerjava.api.model.Network.Ipam;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports.Binding;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.MountableFile;

/**
 * The sample application in three containers. This process may not be able to reach the containers' network, so all
 * requests are sent by commands inside the containers.
 */
final class SampleContainers implements AutoCloseable {

    static final String IMAGE = System.getenv("GOSSIP_TEST_IMAGE");

    /** The host's address in the first network, which is reachable from all containers. */
    private static final String HOST = "10.88.1.1";

    /** A host name with the addresses of all containers, like a headless Kubernetes service. */
    private static final String ALL = "gossip";

    private static final int WEB_PORT = 8080;
    private static final int GOSSIP_PORT = 7946;

    private final DockerClient docker = DockerClientFactory.instance().client();
    private final Map<Node, GenericContainer<?>> containers = new LinkedHashMap<>();
    private final Map<Node, Network> networks = new LinkedHashMap<>();
    private final Map<Node, String> addresses = new LinkedHashMap<>();
    private final Wiring wiring;

    /** The applications in the containers. */
    enum Node {
        STOREFRONT("storefront", 1),
        INVENTORY_1("inventory", 2),
        INVENTORY_2("inventory", 3);

        private final String role;
        private final int number;

        Node(String role, int number) {
            this.role = role;
            this.number = number;
        }
    }

    /** How the containers reach each other. */
    enum Wiring {
        /** All containers share a network, and use a host name in it as their seed. */
        SHARED_NETWORK,
        /**
         * Each container has its own network, as on different hosts, and is reachable only through ports published by
         * the host.
         */
        PUBLISHED_PORTS
    }

    SampleContainers(Wiring wiring) {
        this.wiring = wiring;
        for (Node node : Node.values()) {
            networks.put(
                    node,
                    wiring == Wiring.SHARED_NETWORK && node.number > 1 ? networks.get(Node.STOREFRONT) : network(node));
        }
        for (Node node : Node.values()) {
            addresses.put(node, address(node, 10));
            containers.put(node, container(node));
        }
        Startables.deepStart(containers.values()).join();
    }

    /** The URL of the node's web server for callers. */
    String url(Node node) {
        return "http://"
                + (wiring == Wiring.SHARED_NETWORK
                        ? addresses.get(node) + ":" + WEB_PORT
                        : HOST + ":" + published(node, WEB_PORT));
    }

    /** The URLs that the node's {@code DiscoveryClient} returns for both services. */
    List<String> instancesSeenBy(Node node) {
        String url = "http://localhost:" + WEB_PORT + "/instances/";
        String answer = run(node, "curl", "-s", "-m", "5", url + "storefront", url + "inventory");
        return Stream.of(answer.split("[\\[\\]\",]+"))
                .filter(text -> !text.isBlank())
                .toList();
    }

    /** Calls a URL from inside the node's container. */
    String get(Node caller, String url) {
        return run(caller, "curl", "-s", "-m", "5", url);
    }

    void kill(Node node) {
        docker.killContainerCmd(id(node)).exec();
    }

    void start(Node node) {
        docker.startContainerCmd(id(node)).exec();
    }

    void pause(Node node) {
        docker.pauseContainerCmd(id(node)).exec();
    }

    void unpause(Node node) {
        docker.unpauseContainerCmd(id(node)).exec();
    }

    void disconnect(Node node) {
        docker.disconnectFromNetworkCmd()
                .withNetworkId(networks.get(node).getId())
                .withContainerId(id(node))
                .exec();
    }

    void connect(Node node) {
        docker.connectToNetworkCmd()
                .withNetworkId(networks.get(node).getId())
                .withContainerId(id(node))
                .withContainerNetwork(new ContainerNetwork()
                        .withAliases(ALL)
                        .withIpamConfig(new ContainerNetwork.Ipam().withIpv4Address(addresses.get(node))))
                .exec();
    }

    /** Takes effect at the next connection. */
    void changeAddress(Node node) {
        addresses.put(node, address(node, 20));
    }

    /** The containers are removed after a test, and their logs with them. */
    private void printLogs() {
        containers.forEach((node, container) -> System.out.println("The log of " + node + ":\n" + container.getLogs()));
    }

    @Override
    public void close() {
        printLogs();
        containers.values().forEach(GenericContainer::stop);
        networks.values().stream().distinct().forEach(Network::close);
    }

    private String run(Node node, String... command) {
        try {
            ExecResult result = containers.get(node).execInContainer(command);
            return result.getStdout();
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private String id(Node node) {
        return containers.get(node).getContainerId();
    }

    private GenericContainer<?> container(Node node) {
        Map<String, String> environment = new HashMap<>();
        List<PortBinding> ports = new ArrayList<>();
        if (wiring == Wiring.SHARED_NETWORK) {
            environment.put("GOSSIP_SEEDS", ALL);
        } else {
            environment.put(
                    "GOSSIP_SEEDS",
                    Stream.of(Node.values())
                            .map(seed -> HOST + ":" + published(seed, GOSSIP_PORT))
                            .collect(Collectors.joining(",")));
            environment.put("GOSSIP_ADVERTISE_ADDRESS", HOST);
            environment.put("GOSSIP_ADVERTISE_PORT", String.valueOf(published(node, GOSSIP_PORT)));
            environment.put("GOSSIP_REGISTRATION_PORT", String.valueOf(published(node, WEB_PORT)));
            ports.add(publish(node, ExposedPort.tcp(WEB_PORT)));
            ports.add(publish(node, ExposedPort.tcp(GOSSIP_PORT)));
            ports.add(publish(node, new ExposedPort(GOSSIP_PORT, InternetProtocol.UDP)));
        }
        return new GenericContainer<>(IMAGE)
                .withCopyFileToContainer(MountableFile.forHostPath(System.getProperty("sample.jar")), "/sample-app.jar")
                .withNetwork(networks.get(node))
                .withNetworkAliases(ALL)
                .withCreateContainerCmdModifier(create -> {
                    create.withIpv4Address(addresses.get(node));
                    create.withExposedPorts(
                            ports.stream().map(PortBinding::getExposedPort).toList());
                    create.getHostConfig().withPortBindings(ports);
                })
                .withEnv(environment)
                .withCommand(
                        "java",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx128m",
                        "-jar",
                        "/sample-app.jar",
                        node.role,
                        "--port=" + WEB_PORT)
                .waitingFor(Wait.forLogMessage(".* is ready after .*", 1).withStartupTimeout(Duration.ofMinutes(3)));
    }

    /** Docker allows fixed addresses only in a network with a configured subnet. */
    private static Network network(Node node) {
        return Network.builder()
                .createNetworkCmdModifier(create -> create.withIpam(new Ipam()
                        .withConfig(new Ipam.Config()
                                .withSubnet("10.88." + node.number + ".0/24")
                                .withGateway("10.88." + node.number + ".1"))))
                .build();
    }

    private String address(Node node, int offset) {
        int network = wiring == Wiring.SHARED_NETWORK ? 1 : node.number;
        return "10.88." + network + "." + (offset + node.number);
    }

    private static int published(Node node, int port) {
        return node.number * 10_000 + port;
    }

    private static PortBinding publish(Node node, ExposedPort port) {
        return new PortBinding(Binding.bindPort(published(node, port.getPort())), port);
    }
}
