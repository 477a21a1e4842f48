package io.gossip.applications.laptop;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.client.GrpcChannelFactory;
import org.springframework.web.client.RestClient;

/** The application on the laptop. It calls billing all the time and prints who answers. The first failed call ends it. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Shop {

    @Bean
    @LoadBalanced
    RestClient.Builder balanced() {
        return RestClient.builder();
    }

    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext context = SpringApplication.run(Shop.class, arguments)) {
            RestClient http =
                    context.getBean("balanced", RestClient.Builder.class).build();
            var grpc = HealthGrpc.newBlockingStub(
                    context.getBean(GrpcChannelFactory.class).createChannel("gossip:///billing"));
            // On a busy machine, the first answer can take longer than a look-up waits.
            while (context.getBean(DiscoveryClient.class).getServices().isEmpty()) {
                Thread.sleep(200);
            }
            while (true) {
                System.out.printf(
                        "%s by HTTP from %s, by gRPC from %s%n",
                        context.getEnvironment().getProperty("greeting"),
                        http.post().uri("http://billing/name").retrieve().body(String.class),
                        Stream.of("old", "new", "local")
                                .filter(name -> knows(grpc, name))
                                .toList());
                Thread.sleep(200);
            }
        } catch (InterruptedException | RuntimeException e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private static boolean knows(HealthGrpc.HealthBlockingStub server, String name) {
        try {
            server.withDeadlineAfter(1, TimeUnit.MINUTES)
                    .check(HealthCheckRequest.newBuilder().setService(name).build());
            return true;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }
}
