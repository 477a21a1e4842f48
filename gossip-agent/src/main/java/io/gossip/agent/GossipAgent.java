package io.gossip.agent;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The main class of the agent. */
@SpringBootApplication(proxyBeanMethods = false)
final class GossipAgent {

    private GossipAgent() {}

    public static void main(String[] args) {
        SpringApplication.run(GossipAgent.class, args);
    }
}
