package io.gossip.agent;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;

/** An agent with a server: a whole Spring Boot application. */
@SpringBootApplication(proxyBeanMethods = false)
@Import(PeriodicTasks.class)
final class AgentConfiguration {}
