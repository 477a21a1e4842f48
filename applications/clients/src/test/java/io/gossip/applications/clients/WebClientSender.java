package io.gossip.applications.clients;

import org.springframework.context.ApplicationContext;
import org.springframework.web.reactive.function.client.WebClient;

/** Calls with {@link WebClient}. */
final class WebClientSender implements Sender {

    private final WebClient client;

    WebClientSender(ApplicationContext caller, Library library, Service service) {
        client = caller.getBean("balancedWebClient", WebClient.Builder.class)
                .clone()
                .baseUrl("http://" + service.id())
                .clientConnector(library.connector())
                .filter(ReactiveCaller.ADD_TOKEN)
                .build();
    }

    @Override
    public String send(Call call) {
        WebClient.RequestBodySpec request =
                client.method(call.method()).uri(Call.PATH, call.number()).headers(call::addKey);
        Body body = call.body();
        WebClient.RequestHeadersSpec<?> complete = switch (body) {
            case NONE -> request;
            case MONO, FLUX -> request.contentType(body.type()).body(body.content(), byte[].class);
            default -> request.contentType(body.type()).bodyValue(body.content());
        };
        return complete.retrieve().bodyToMono(String.class).block();
    }
}
