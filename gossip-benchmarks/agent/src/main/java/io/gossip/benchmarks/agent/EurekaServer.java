package io.gossip.benchmarks.agent;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;

/** A Eureka server as Spring Cloud's guide has it. */
@SpringBootApplication
@EnableEurekaServer
class EurekaServer {

    public static void main(String[] arguments) {
        SpringApplication.run(EurekaServer.class, arguments);
    }
}
