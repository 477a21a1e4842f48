package io.gossip.applications.nacos;

import java.util.stream.Collectors;
import org.springdoc.core.properties.AbstractSwaggerUiConfigProperties.SwaggerUrl;
import org.springdoc.core.properties.SwaggerUiConfigProperties;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** The example of {@code docs/nacos.md}. */
@Component
record ApiDocuments(DiscoveryClient discovery, SwaggerUiConfigProperties swagger) {

    @EventListener(HeartbeatEvent.class)
    void update() {
        swagger.setUrls(discovery.getServices().stream()
                .map(name -> new SwaggerUrl(name, "/" + name + "/v3/api-docs", name))
                .collect(Collectors.toSet()));
    }
}
