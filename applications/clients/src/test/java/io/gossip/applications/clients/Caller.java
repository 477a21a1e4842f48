package io.gossip.applications.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.internal.source.EmergencyFile;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** A running application that calls the services. */
final class Caller implements AutoCloseable {

    private final ConfigurableApplicationContext context;
    private final Map<List<Object>, Sender> senders = new HashMap<>();

    Caller(boolean reactive, Retry retry, String seed, String... further) {
        context = new SpringApplicationBuilder(
                        reactive ? ReactiveCaller.class : ServletCaller.class,
                        ChosenPorts.class,
                        OwnAnswers.class,
                        NodeLoop.class)
                .web(reactive ? WebApplicationType.REACTIVE : WebApplicationType.SERVLET)
                .profiles(retry == Retry.SPRING_RETRY ? "retry" : "no-retry")
                .run(Stream.concat(
                                Stream.of(
                                        "--gossip.seeds=" + seed,
                                        "--spring.cloud.gateway.server.webflux.enabled=" + reactive),
                                Stream.of(further))
                        .toArray(String[]::new));
    }

    /** The same one each time, so that it keeps its connections. */
    Sender sender(Client client, Service service) {
        return senders.computeIfAbsent(List.of(client, service), key -> client.create(context, service));
    }

    GossipNode node() {
        return context.getBean(GossipNode.class);
    }

    NodeLoop loop() {
        return context.getBean(NodeLoop.class);
    }

    String emergencyStatus() {
        return String.valueOf(context.getBean(EmergencyFile.class).status());
    }

    Set<Integer> takeChosenPorts() {
        return context.getBean(ChosenPorts.class).take();
    }

    String gatewayAddress() {
        return gatewayAddress(context);
    }

    static String gatewayAddress(ApplicationContext context) {
        return "127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
    }

    /** Whether this application tells the cluster that it answers with errors. */
    boolean reportsErrors() {
        return context.getBean(Serf.class).self().tags().containsKey("gossip-failing");
    }

    /** Waits until the services have instances on these ports and on no others. */
    void awaitInstances(Integer... ports) {
        awaitInstancesOf(Service.PLAIN.id(), ports);
    }

    void awaitInstancesOf(String service, Integer... ports) {
        DiscoveryClient discovery = context.getBean(DiscoveryClient.class);
        soon().untilAsserted(() -> assertThat(discovery.getInstances(service))
                .extracting(ServiceInstance::getPort)
                .containsExactlyInAnyOrder(ports));
    }

    /** Waits until this application knows so many instances of its own service. */
    void awaitCallers(int count) {
        DiscoveryClient discovery = context.getBean(DiscoveryClient.class);
        soon().until(() -> discovery.getInstances("caller").size() == count);
    }

    /** Waits until the load balancer leaves out this server, which it only does after it was refused there. */
    void awaitAvoiding(Server server, Service service) {
        LoadBalancerClient balancer = context.getBean(LoadBalancerClient.class);
        soon().alias("the caller has met the refusal")
                .until(() -> Stream.generate(() -> balancer.choose(service.id()))
                        .limit(2)
                        .noneMatch(instance -> instance.getPort() == server.port()));
    }

    /** Waits until the idle connection has shown that a process has ended. A suspicion does not count. */
    void awaitEndOf(String member) {
        Serf serf = context.getBean(Serf.class);
        soon().until(() -> serf.processWatch().isGone(member));
    }

    @Override
    public void close() {
        context.close();
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(60))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2));
    }
}
