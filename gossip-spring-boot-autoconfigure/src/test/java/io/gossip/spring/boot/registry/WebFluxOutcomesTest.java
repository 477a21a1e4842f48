package io.gossip.spring.boot.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.internal.ServedCalls;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpStatus;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.http.server.reactive.MockServerHttpResponse;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.WebHandler;
import org.springframework.web.server.adapter.WebHttpHandlerBuilder;
import org.springframework.web.server.handler.ResponseStatusExceptionHandler;
import reactor.core.publisher.Mono;

class WebFluxOutcomesTest {

    private final ServedCalls calls = new ServedCalls(() -> 0);

    @Test
    void anExceptionCountsWithTheStatusThatItGetsLater() {
        serve(5, exchange -> Mono.error(new ResponseStatusException(HttpStatus.NOT_FOUND)));
        serve(5, exchange -> Mono.error(new IOException("Broken pipe")));
        serve(4, exchange -> Mono.error(new IllegalStateException("on purpose")));
        assertThat(calls.isFailing()).isFalse();

        serve(1, exchange -> Mono.error(new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE)));
        assertThat(calls.isFailing()).isTrue();

        serve(1, exchange -> Mono.empty());
        assertThat(calls.isFailing()).isFalse();
    }

    private void serve(int times, WebHandler handler) {
        for (int i = 0; i < times; i++) {
            WebHttpHandlerBuilder.webHandler(handler)
                    .filter(new WebFluxOutcomes(calls))
                    .exceptionHandler(new ResponseStatusExceptionHandler())
                    .build()
                    .handle(MockServerHttpRequest.get("/").build(), new MockServerHttpResponse())
                    .block();
        }
    }
}
