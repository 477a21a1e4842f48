package example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Calls itself by the name of its service, and fails if that does not work. */
@SpringBootApplication
@RestController
public class Greeter {

    public static void main(String[] args) throws InterruptedException {
        try (var context = SpringApplication.run(Greeter.class, args)) {
            DiscoveryClient discovery = context.getBean(DiscoveryClient.class);
            for (int i = 0; i < 100 && discovery.getInstances("greeter").isEmpty(); i++) {
                Thread.sleep(100);
            }
            RestClient client = context.getBean(RestClient.Builder.class).build();
            System.out.println(client.get().uri("http://greeter/").retrieve().body(String.class));
        }
    }

    @Bean
    @LoadBalanced
    RestClient.Builder balanced() {
        return RestClient.builder();
    }

    @GetMapping("/")
    String greet() {
        return "The application has found and called itself.";
    }
}
