package io.gossip.applications.kubernetes;

import io.gossip.spring.boot.GossipBuilderCustomizer;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Bean;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** A service that answers with the name of its pod. Its name is the first argument; under the name {@code caller}, it makes the {@link Load}. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public class WorkApplication {

    private final String pod;
    private final DiscoveryClient discovery;
    private volatile int status = 200;

    WorkApplication(@Value("${HOSTNAME}") String pod, DiscoveryClient discovery) {
        this.pod = pod;
        this.discovery = discovery;
    }

    public static void main(String[] args) {
        SpringApplication.run(
                WorkApplication.class, "--spring.application.name=" + args[0], "--spring.profiles.active=" + args[0]);
    }

    @Bean
    @ConditionalOnProperty("push-pull-interval")
    static GossipBuilderCustomizer pushPullInterval(@Value("${push-pull-interval}") Duration interval) {
        return builder -> builder.memberlist(settings -> settings.pushPullInterval(interval));
    }

    @RequestMapping("/work")
    ResponseEntity<String> work() {
        return ResponseEntity.status(status).body(pod);
    }

    @GetMapping("/seeds")
    String seeds() throws UnknownHostException {
        return Arrays.toString(InetAddress.getAllByName("gossip"));
    }

    @GetMapping("/hosts/{service}")
    String hosts(@PathVariable String service) {
        return discovery.getInstances(service).stream()
                .map(ServiceInstance::getHost)
                .toList()
                .toString();
    }

    @PostMapping("/status/{next}")
    void answerWith(@PathVariable int next) {
        status = next;
    }
}
