package io.gossip.agent;

import io.gossip.GossipNode;
import io.gossip.agent.internal.Http;
import io.gossip.agent.internal.PlainErrorReport;
import io.gossip.internal.Secrets;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.web.server.ConfigurableWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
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

    /** Unlike a customizer, a listener also reaches the server of {@code management.server.port}. */
    @Bean
    ApplicationListener<WebServerInitializedEvent> plainErrors() {
        return event -> PlainErrorReport.install(event.getWebServer());
    }

    /**
     * Hides any value that contains one of the agent's passwords, such as its command line. The starter masks the
     * properties themselves.
     */
    @Bean
    SanitizingFunction agentPasswords(Environment environment) {
        List<String> secrets = new ArrayList<>();
        Binder.get(environment)
                .bind("gossip.agent", Bindable.mapOf(String.class, String.class), new IgnoreErrorsBindHandler())
                .orElse(Map.of())
                .forEach((name, value) -> {
                    if (StringUtils.endsWithIgnoreCase(name, "password")
                            || !Secrets.mask("", value).equals(value)) {
                        secrets.add(Http.unquoted(value));
                    }
                });
        secrets.removeIf(String::isEmpty);
        return data ->
                secrets.stream().anyMatch(String.valueOf(data.getValue())::contains) ? data.withSanitizedValue() : data;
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
