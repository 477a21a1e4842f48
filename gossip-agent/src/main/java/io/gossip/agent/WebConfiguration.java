package io.gossip.agent;

import io.gossip.GossipNode;
import java.net.InetAddress;
import java.net.URI;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.server.ConfigurableWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** The web server with the cluster page, the metrics and the targets for Prometheus. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication
final class WebConfiguration {

    private static final Logger log = LoggerFactory.getLogger(WebConfiguration.class);

    /** A node that other machines cannot reach shows them nothing over HTTP either. */
    @Bean
    WebServerFactoryCustomizer<ConfigurableWebServerFactory> loopbackWithTheNode(
            GossipNode node, ServerProperties server) {
        return factory -> {
            InetAddress address = node.localAddress().getAddress();
            if (server.getAddress() == null && address.isLoopbackAddress()) {
                factory.setAddress(address);
            }
        };
    }

    @Bean
    RouterFunction<ServerResponse> startPage(PathMappedEndpoints endpoints) {
        String page = endpoints.getPath(EndpointId.of("gossippage"));
        return RouterFunctions.route()
                .GET(
                        "/",
                        request -> page == null
                                ? ServerResponse.notFound().build()
                                : ServerResponse.temporaryRedirect(URI.create("." + page))
                                        .build())
                .build();
    }

    @Bean
    ApplicationListener<WebServerInitializedEvent> portInTheLog() {
        return event -> log.info(
                "The cluster page, metrics and targets for Prometheus are on HTTP port {}",
                event.getWebServer().getPort());
    }
}
