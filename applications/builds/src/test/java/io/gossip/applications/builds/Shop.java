package io.gossip.applications.builds;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/** The application under test. It starts on any class path, prints what it knows of the inventory, and stops. */
@EnableAutoConfiguration
public class Shop {

    private static final String BROKER = "org.springframework.cloud.stream.binder.test.TestChannelBinderConfiguration";

    public static void main(String[] args) throws InterruptedException {
        SpringApplication application = new SpringApplication(Shop.class);
        if (ClassUtils.isPresent(BROKER, null)) {
            application.setSources(Set.of(BROKER));
        }
        try (ConfigurableApplicationContext context = application.run(args)) {
            if (ClassUtils.isPresent("io.gossip.GossipNode", null)) {
                find(context);
            }
        }
    }

    private static void find(ConfigurableApplicationContext context) throws InterruptedException {
        DiscoveryClient discovery = context.getBean(DiscoveryClient.class);
        Instant deadline = Instant.now().plus(Duration.ofMinutes(1));
        while (discovery.getInstances("inventory").isEmpty() && Instant.now().isBefore(deadline)) {
            Thread.sleep(50);
        }
        discovery.getInstances("inventory").forEach(instance -> System.out.println("Found " + instance.getUri()));
        System.out.println("Configured by " + context.getEnvironment().getProperty("configured-by"));
        // Without spring-web, Spring's own configuration for a service cannot be loaded.
        if (context.containsBean("loadBalancerClientFactory")
                && ClassUtils.isPresent("org.springframework.http.HttpHeaders", null)) {
            // The load balancer's configurations for a service are loaded at the first choice.
            var balancer = context.getBean(LoadBalancerClientFactory.class).getInstance("inventory");
            System.out.println(
                    "Chose " + Mono.from(balancer.choose()).block().getServer().getUri());
        }
    }
}
