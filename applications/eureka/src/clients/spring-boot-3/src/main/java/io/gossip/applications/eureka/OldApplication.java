package io.gossip.applications.eureka;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestTemplate;

@SpringBootApplication
@RestController
public class OldApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(OldApplication.class, arguments);
    }

    @Bean
    @LoadBalanced
    RestTemplate balanced() {
        return new RestTemplate();
    }

    @GetMapping("/who")
    String who() {
        return "boot-3";
    }

    @GetMapping("/call")
    String call() {
        return balanced().getForObject("http://inventory/who", String.class);
    }

    @GetMapping(path = "/metrics", produces = "text/plain")
    String metrics() {
        return "running 1\n";
    }
}
