package io.gossip.applications.clients;

import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.POST;
import static org.springframework.http.HttpMethod.PUT;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.http.HttpMethod;

/** One combination of the factors of the matrix. */
record Cell(Client client, Retry retry, Service service, HttpMethod method, Body body, Fault fault) {

    static List<Cell> all() {
        List<Cell> cells = new ArrayList<>();
        for (Client client : Client.all()) {
            for (Retry retry : Retry.values()) {
                for (Service service : Service.values()) {
                    for (HttpMethod method : List.of(GET, PUT, POST)) {
                        for (Body body : Body.values()) {
                            for (Fault fault : Fault.values()) {
                                cells.add(new Cell(client, retry, service, method, body, fault));
                            }
                        }
                    }
                }
            }
        }
        return cells.stream().filter(Cell::exists).toList();
    }

    private boolean exists() {
        return client.api().canSend(body) && (body == Body.NONE || !method.equals(GET));
    }

    Call newCall() {
        return new Call(method, body);
    }

    boolean mustRunOnce() {
        return method.equals(POST) && !springMayRepeatAnything();
    }

    boolean mustArriveWhole() {
        return body.canBeReadAgain() || !springMayRepeatAnything();
    }

    /** Whether the starter promises that no call fails. In the other cells it only promises to do no harm. */
    boolean mustSucceed() {
        return switch (fault) {
            case REFUSES -> true;
            case REFUSES_AFTER_ANSWERING -> method.equals(GET) || (method.equals(PUT) && keepsBodyAfterRefusal());
            default -> false;
        };
    }

    private boolean keepsBodyAfterRefusal() {
        return switch (client.api()) {
            // These hold the body in memory.
            case REST_CLIENT, REST_TEMPLATE, HTTP_SERVICE, FEIGN -> true;
            // Only Reactor Netty connects before it takes the body.
            case WEB_CLIENT, REACTIVE_HTTP_SERVICE, WEBFLUX_GATEWAY -> client.library() == Library.REACTOR;
            case WEBMVC_GATEWAY -> false;
        };
    }

    /**
     * Spring's retry for {@code WebClient} repeats any call after an {@code IOException}, whatever its method and body,
     * and does so with a fixed list of instances too.
     */
    private boolean springMayRepeatAnything() {
        return retry == Retry.SPRING_RETRY
                && (client.api() == Api.WEB_CLIENT || client.api() == Api.REACTIVE_HTTP_SERVICE)
                && !mustSucceed();
    }

    List<Object> factors() {
        return List.of(client, retry, service, method, body, fault);
    }

    @Override
    public String toString() {
        return factors().stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
