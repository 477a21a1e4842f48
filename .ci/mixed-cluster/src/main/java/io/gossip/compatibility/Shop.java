package io.gossip.compatibility;

import io.gossip.serf.Query;
import io.gossip.serf.ReceivedQuery;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.event.GossipMemberJoinedEvent;
import io.gossip.spring.boot.event.GossipMemberLeftEvent;
import io.gossip.spring.boot.event.GossipQueryHandler;
import io.gossip.spring.boot.event.GossipUserEvent;
import io.gossip.wire.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.jackson.RemoteApplicationEventScan;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/** An application written for the release. {@link MixedCluster} makes it use the cluster, and asks what it has seen. */
@SpringBootConfiguration
@EnableAutoConfiguration
@RemoteApplicationEventScan
@RestController
@SuppressWarnings("removal") // RestTemplate: applications still use it
public class Shop implements GossipQueryHandler {

    /** An event of the application's own for the bus. */
    public static class PriceChanged extends RemoteApplicationEvent {

        public String productName;

        PriceChanged() {}

        private PriceChanged(String origin, String productName) {
            super("shop", origin, () -> "**");
            this.productName = productName;
        }
    }

    private final List<String> seen = new CopyOnWriteArrayList<>();

    @Autowired
    private ApplicationContext context;

    public static void main(String[] args) throws IOException {
        ApplicationContext context = SpringApplication.run(Shop.class, args);
        System.out.printf(
                "Ready at port %s, seed %s%n",
                context.getEnvironment().getProperty("local.server.port"),
                context.getBean(Serf.class).self().address());
        System.in.read(); // until the process that started this one closes the stream, or ends
        System.exit(0);
    }

    @Bean
    @LoadBalanced
    RestClient.Builder balancedClients() {
        return RestClient.builder();
    }

    @Bean
    @LoadBalanced
    RestTemplate balancedTemplate() {
        return new RestTemplate();
    }

    @GetMapping("/name")
    String name() {
        return property("spring.application.name");
    }

    @PostMapping("/orders")
    String order(@RequestBody String order) {
        seen.add("order " + order);
        return name() + " took " + order;
    }

    @GetMapping("/seen")
    List<String> seen() {
        return seen;
    }

    @GetMapping("/property/{name}")
    String property(@PathVariable String name) {
        return context.getEnvironment().getProperty(name, "");
    }

    @GetMapping("/rejected")
    long rejectedInputs() {
        return serf().rejectedInputs();
    }

    @GetMapping("/instances/{service}")
    List<String> instances(@PathVariable String service) {
        return context.getBean(DiscoveryClient.class).getInstances(service).stream()
                .map(found -> found.getInstanceId() + " " + found.getUri() + " " + new TreeMap<>(found.getMetadata()))
                .toList();
    }

    @PostMapping("/call/{service}")
    List<String> call(@PathVariable String service) {
        RestClient client =
                context.getBean("balancedClients", RestClient.Builder.class).build();
        RestTemplate template = context.getBean(RestTemplate.class);
        String url = "http://" + service;
        return List.of(
                client.get().uri(url + "/name").retrieve().body(String.class),
                client.post().uri(url + "/orders").body("tea").retrieve().body(String.class),
                template.getForObject(url + "/name", String.class),
                template.postForObject(url + "/orders", "milk", String.class));
    }

    /** Makes one call for each key, and returns the ports that have answered. An empty key is none. */
    @PostMapping("/route/{service}")
    List<String> route(@PathVariable String service, @RequestBody List<String> keys) {
        RestClient client =
                context.getBean("balancedClients", RestClient.Builder.class).build();
        return keys.stream()
                .map(key -> client.get()
                        .uri("http://" + service + "/port")
                        .header("X-Product", key)
                        .retrieve()
                        .body(String.class))
                .toList();
    }

    @PostMapping("/event")
    void sendEvent() {
        serf().sendEvent("deploy", bytes(name())).join();
    }

    @PostMapping("/query/{member}")
    List<String> ask(@PathVariable String member) {
        return serf().query(Query.of(queryName(), Bytes.EMPTY).toNodes(member)).join().answers().values().stream()
                .map(Bytes::text)
                .toList();
    }

    @PostMapping("/price")
    void publishOnTheBus() {
        context.publishEvent(
                new PriceChanged(context.getBean(ServiceMatcher.class).getBusId(), "tea of " + name()));
    }

    @Override
    public String queryName() {
        return "name";
    }

    @Override
    public void handle(ReceivedQuery query) {
        query.answer(bytes(name()));
    }

    @EventListener
    void on(GossipMemberJoinedEvent event) {
        seen.add("joined " + event.member().name());
    }

    @EventListener
    void on(GossipMemberLeftEvent event) {
        seen.add("left " + event.member().name());
    }

    @EventListener(condition = "#event.name == 'deploy'")
    void on(GossipUserEvent event) {
        seen.add("deploy " + event.text());
    }

    @EventListener
    void on(PriceChanged event) {
        seen.add("price " + event.productName);
    }

    @EventListener
    void on(RefreshRemoteApplicationEvent event) {
        seen.add("refresh " + event.getOriginService().split(":")[0]);
    }

    private Serf serf() {
        return context.getBean(Serf.class);
    }

    private static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
