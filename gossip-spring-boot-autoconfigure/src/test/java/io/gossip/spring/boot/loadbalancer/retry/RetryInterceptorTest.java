package io.gossip.spring.boot.loadbalancer.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.loadbalancer.internal.FakeHosts;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.BlockingLoadBalancerInterceptor;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;

class RetryInterceptorTest {

    private final BlockingLoadBalancerInterceptor springs = (request, body, next) -> next.execute(request, body);
    private final RetryInterceptor interceptor = new RetryInterceptor(
            new RefusedCalls(new FakeHosts().connectivity(true), true),
            new StaticListableBeanFactory(Map.of("springs", springs))
                    .getBeanProvider(BlockingLoadBalancerInterceptor.class));

    @ParameterizedTest
    @CsvSource({"200, false", "429, true", "503, true"})
    void undoesChangesOfTheRequestAfterAStatusThatSpringMayRetry(int status, boolean undone) throws IOException {
        MockClientHttpRequest request = new MockClientHttpRequest();
        request.getHeaders().add("Accept", "text/plain");

        interceptor
                .intercept(request, new byte[0], (sent, body) -> {
                    sent.getHeaders().add("Authorization", "Bearer t");
                    sent.getAttributes().put("signed", true);
                    return new MockClientHttpResponse(new byte[0], status);
                })
                .close();

        assertThat(request.getHeaders().get("Accept")).containsExactly("text/plain");
        assertThat(request.getHeaders().containsHeader("Authorization")).isEqualTo(!undone);
        assertThat(request.getAttributes().isEmpty()).isEqualTo(undone);
    }
}
