package io.gossip.agent;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** An agent with a server: a whole Spring Boot application. */
@SpringBootApplication(proxyBeanMethods = false)
@Import(PeriodicTasks.class)
final class AgentConfiguration {

    /**
     * Spring Cloud's simple discovery client asks for the name of this host at the start, and would wait for the name
     * server. It stores the name in a "local instance", which the agent does not use.
     */
    @Bean
    InetUtils inetUtils(InetUtilsProperties properties) {
        return new InetUtils(properties) {
            @Override
            public HostInfo findFirstNonLoopbackHostInfo() {
                HostInfo host = new HostInfo(properties.getDefaultHostname());
                host.setIpAddress(properties.getDefaultIpAddress());
                return host;
            }
        };
    }
}
