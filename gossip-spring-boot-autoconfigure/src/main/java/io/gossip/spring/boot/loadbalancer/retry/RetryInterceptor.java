package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.SpringCloudWorkarounds;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import jakarta.annotation.Priority;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.loadbalancer.BlockingLoadBalancerInterceptor;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.util.function.SingletonSupplier;

/**
 * Repeats refused calls of {@code RestClient}, {@code RestTemplate} and HTTP service clients. Wraps Spring Cloud's
 * interceptor, with or without its own retry. Selected by its priority and not as a primary bean, so that applications
 * can still declare a primary one.
 */
@Priority(0)
final class RetryInterceptor implements BlockingLoadBalancerInterceptor {

    private final RefusedCalls calls;
    private final SingletonSupplier<BlockingLoadBalancerInterceptor> balancer;

    RetryInterceptor(RefusedCalls calls, ObjectProvider<BlockingLoadBalancerInterceptor> interceptors) {
        this.calls = calls;
        this.balancer = SingletonSupplier.of(() -> interceptors.stream()
                .filter(interceptor -> interceptor != this)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No load balancer is available")));
    }

    @Override
    public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
            throws IOException {
        Attempts attempts = new Attempts(request.getMethod().name());
        boolean http = "http".equals(request.getURI().getScheme());
        ClientHttpRequestExecution attempt = undoneOnFailure(request, (changed, content) -> {
            SpringCloudWorkarounds.setCalledAsHttp(http ? attempts.last() : null);
            try {
                return execution.execute(changed, content);
            } finally {
                SpringCloudWorkarounds.setCalledAsHttp(null);
            }
        });
        ClientHttpResponse response =
                calls.repeat(attempts, () -> true, () -> balancer.obtain().intercept(request, body, attempt));
        return attempts.awaitsBody() ? new WatchedResponse(response, attempts) : response;
    }

    /**
     * Later interceptors and Spring Cloud's transformers change the request in place, and do so again in the next
     * attempt, whether this class or Spring's retry makes it. So a failed attempt leaves the request as it was.
     */
    private static ClientHttpRequestExecution undoneOnFailure(
            HttpRequest request, ClientHttpRequestExecution execution) {
        HttpHeaders headers = HttpHeaders.copyOf(request.getHeaders());
        Map<String, Object> attributes = new HashMap<>(request.getAttributes());
        return (changed, body) -> {
            boolean failed = true;
            try {
                ClientHttpResponse response = execution.execute(changed, body);
                failed = isError(response);
                return response;
            } finally {
                // What is unchanged may be read-only.
                if (failed && !request.getHeaders().equals(headers)) {
                    request.getHeaders().clear();
                    request.getHeaders().addAll(headers);
                }
                if (failed && !request.getAttributes().equals(attributes)) {
                    request.getAttributes().clear();
                    request.getAttributes().putAll(attributes);
                }
            }
        };
    }

    /** Spring's retry can be told to repeat such calls. An unreadable status is left for the client to report. */
    private static boolean isError(ClientHttpResponse response) {
        try {
            return response.getStatusCode().isError();
        } catch (IOException | RuntimeException unreadable) {
            return true;
        }
    }

    private record WatchedResponse(ClientHttpResponse response, Attempts attempts) implements ClientHttpResponse {

        @Override
        public HttpStatusCode getStatusCode() throws IOException {
            return response.getStatusCode();
        }

        @Override
        public String getStatusText() throws IOException {
            return response.getStatusText();
        }

        @Override
        public HttpHeaders getHeaders() {
            return response.getHeaders();
        }

        @Override
        public InputStream getBody() throws IOException {
            return WatchedBody.of(response::getBody, attempts);
        }

        @Override
        public void close() {
            attempts.end(Outcome.SUCCEEDED);
            response.close();
        }
    }
}
