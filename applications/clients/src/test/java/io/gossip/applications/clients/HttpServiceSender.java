package io.gossip.applications.clients;

import static org.springframework.http.MediaType.APPLICATION_FORM_URLENCODED_VALUE;
import static org.springframework.http.MediaType.APPLICATION_OCTET_STREAM_VALUE;
import static org.springframework.http.MediaType.MULTIPART_FORM_DATA_VALUE;

import org.springframework.context.ApplicationContext;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpMethod;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.registry.HttpServiceProxyRegistry;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls with an HTTP service client, which is built on the {@code RestClient} or {@code WebClient} of its caller. */
final class HttpServiceSender implements Sender {

    @HttpExchange(url = Call.PATH, contentType = APPLICATION_OCTET_STREAM_VALUE)
    interface Orders {

        @HttpExchange
        String none(
                HttpMethod method,
                @PathVariable int number,
                @RequestHeader(name = Call.KEY_HEADER, required = false) String key);

        @HttpExchange
        String bytes(HttpMethod method, @PathVariable int number, @RequestBody byte[] body);

        @HttpExchange
        String stream(HttpMethod method, @PathVariable int number, @RequestBody Resource body);

        @HttpExchange(contentType = APPLICATION_FORM_URLENCODED_VALUE)
        String form(HttpMethod method, @PathVariable int number, @RequestBody MultiValueMap<String, String> body);

        @HttpExchange(contentType = MULTIPART_FORM_DATA_VALUE)
        String multipart(HttpMethod method, @PathVariable int number, @RequestBody MultiValueMap<String, Object> body);

        @HttpExchange
        String mono(HttpMethod method, @PathVariable int number, @RequestBody Mono<byte[]> body);

        @HttpExchange
        String flux(HttpMethod method, @PathVariable int number, @RequestBody Flux<byte[]> body);
    }

    private final Orders orders;

    HttpServiceSender(ApplicationContext caller, Service service) {
        orders = caller.getBean(HttpServiceProxyRegistry.class).getClient(service.id(), Orders.class);
    }

    @Override
    public String send(Call call) {
        return switch (call.body()) {
            case NONE -> orders.none(call.method(), call.number(), call.key());
            case BYTES -> orders.bytes(call.method(), call.number(), Body.bytes());
            case STREAM -> orders.stream(call.method(), call.number(), Body.stream());
            case FORM -> orders.form(call.method(), call.number(), Body.form());
            case MULTIPART -> orders.multipart(call.method(), call.number(), Body.multipart());
            case MONO -> orders.mono(call.method(), call.number(), Body.mono());
            case FLUX -> orders.flux(call.method(), call.number(), Body.flux());
        };
    }
}
