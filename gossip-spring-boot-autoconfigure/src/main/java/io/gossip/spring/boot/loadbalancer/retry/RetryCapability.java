package io.gossip.spring.boot.loadbalancer.retry;

import feign.Capability;
import feign.Client;
import feign.Request;
import feign.Response;
import io.gossip.internal.Internal;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.cloud.openfeign.loadbalancer.RetryableFeignBlockingLoadBalancerClient;
import org.springframework.core.Ordered;

/**
 * Repeats refused calls of Feign clients. Wraps Spring Cloud's load balancing client, with or without its own retry.
 *
 * <p>Public only because Feign calls it by reflection.
 */
@Internal
public final class RetryCapability implements Capability, Ordered {

    private final RefusedCalls calls;

    RetryCapability(RefusedCalls calls) {
        this.calls = calls;
    }

    /** First, because this class would not recognize a client that another capability has wrapped. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    @Reflective
    public Client enrich(Client client) {
        return client instanceof FeignBlockingLoadBalancerClient
                        || client instanceof RetryableFeignBlockingLoadBalancerClient
                ? (request, options) -> execute(client, request, options)
                : client;
    }

    private Response execute(Client client, Request request, Request.Options options) throws IOException {
        Attempts attempts = new Attempts(request.httpMethod().name());
        Response response = calls.repeat(attempts, () -> true, () -> client.execute(request, options));
        Response.Body body = response.body();
        if (!attempts.awaitsBody() || body == null || body.isRepeatable()) {
            attempts.end(Outcome.SUCCEEDED);
            return response;
        }
        return response.toBuilder().body(new Watched(body, attempts)).build();
    }

    private record Watched(Response.Body body, Attempts attempts) implements Response.Body {

        @Override
        public Integer length() {
            return body.length();
        }

        @Override
        public boolean isRepeatable() {
            return false;
        }

        @Override
        public InputStream asInputStream() throws IOException {
            return WatchedBody.of(body::asInputStream, attempts);
        }

        @Override
        public Reader asReader(Charset charset) throws IOException {
            return new InputStreamReader(asInputStream(), charset);
        }

        @Override
        public void close() throws IOException {
            attempts.end(Outcome.SUCCEEDED);
            body.close();
        }
    }
}
