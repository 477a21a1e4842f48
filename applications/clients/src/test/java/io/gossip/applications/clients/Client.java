package io.gossip.applications.clients;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;

/** An API of Spring on top of an HTTP library. */
record Client(Api api, Library library) {

    static List<Client> all() {
        return Stream.of(Api.values())
                .flatMap(api -> api.libraries().stream().map(library -> new Client(api, library)))
                .toList();
    }

    Sender create(ApplicationContext caller, Service service) {
        return switch (api) {
            case REST_CLIENT -> RestClientSender.balanced(caller, library, service);
            case WEBMVC_GATEWAY, WEBFLUX_GATEWAY -> RestClientSender.throughGateway(caller, library, service);
            case REST_TEMPLATE -> new RestTemplateSender(caller, library, service);
            case WEB_CLIENT -> new WebClientSender(caller, library, service);
            case FEIGN -> new FeignSender(caller, library, service);
            case HTTP_SERVICE, REACTIVE_HTTP_SERVICE -> new HttpServiceSender(caller, service);
        };
    }

    @Override
    public String toString() {
        return api + " on " + library;
    }
}
