package io.gossip.applications.clients;

import static io.gossip.applications.clients.Library.APACHE;
import static io.gossip.applications.clients.Library.JDK;
import static io.gossip.applications.clients.Library.JETTY;
import static io.gossip.applications.clients.Library.OK_HTTP;
import static io.gossip.applications.clients.Library.REACTOR;
import static io.gossip.applications.clients.Library.URL_CONNECTION;

import java.util.List;

/** The ways in which a Spring application calls a service. */
enum Api {
    REST_CLIENT,
    REST_TEMPLATE,
    HTTP_SERVICE,
    FEIGN,
    WEBMVC_GATEWAY,
    WEB_CLIENT,
    REACTIVE_HTTP_SERVICE,
    WEBFLUX_GATEWAY;

    boolean isReactive() {
        return this == WEB_CLIENT || this == REACTIVE_HTTP_SERVICE || this == WEBFLUX_GATEWAY;
    }

    /** HTTP services are built on the other clients, so they only run with the library that Spring Boot chooses. */
    List<Library> libraries() {
        return switch (this) {
            case REST_CLIENT, REST_TEMPLATE, WEBMVC_GATEWAY -> List.of(APACHE, JDK, JETTY, REACTOR, URL_CONNECTION);
            case FEIGN -> List.of(APACHE, JDK, OK_HTTP, URL_CONNECTION);
            case WEB_CLIENT -> List.of(APACHE, JDK, JETTY, REACTOR);
            case HTTP_SERVICE -> List.of(APACHE);
            case REACTIVE_HTTP_SERVICE, WEBFLUX_GATEWAY -> List.of(REACTOR);
        };
    }

    boolean canSend(Body body) {
        return (body != Body.MONO && body != Body.FLUX) || this == WEB_CLIENT || this == REACTIVE_HTTP_SERVICE;
    }
}
