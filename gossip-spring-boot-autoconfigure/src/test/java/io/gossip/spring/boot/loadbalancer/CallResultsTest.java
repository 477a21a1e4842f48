package io.gossip.spring.boot.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.FakeHosts;
import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.CompletionContext.Status;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.util.LinkedMultiValueMap;

class CallResultsTest {

    private final List<ServiceInstance> instances = List.of(FakeHosts.instance(1), FakeHosts.instance(2));
    private final FakeHosts hosts = new FakeHosts();
    private final BalancedService service = hosts.service(hosts.connectivity(true), false, () -> instances);
    private final CallResults results = new CallResults(service);

    static Stream<Arguments> endings() {
        return Stream.of(
                Arguments.of(HttpStatus.SERVICE_UNAVAILABLE, true),
                Arguments.of(new SocketTimeoutException(), true),
                Arguments.of(new EOFException(), true),
                Arguments.of(HttpStatus.TOO_MANY_REQUESTS, false),
                Arguments.of(new ConnectException(), false),
                Arguments.of(new IllegalStateException(), false));
    }

    @ParameterizedTest
    @MethodSource("endings")
    void serverErrorsTimeoutsAndBrokenConnectionsMakeAnInstanceSick(Object ending, boolean sick) {
        service.turns(() -> 0, false);

        for (int round = 0; round < 10; round++) {
            call(instances.get(0), HttpStatus.OK);
            call(instances.get(1), ending);
        }

        assertThat(service.isSick(instances.get(1))).isEqualTo(sick);
    }

    private void call(ServiceInstance instance, Object ending) {
        Request<Object> request = new DefaultRequest<>();
        DefaultResponse chosen = new DefaultResponse(instance);
        results.onStartRequest(request, chosen);
        if (ending instanceof HttpStatus status) {
            Object response = new ResponseData(status, new HttpHeaders(), new LinkedMultiValueMap<>(), null);
            results.onComplete(new CompletionContext<>(Status.SUCCESS, request, chosen, response));
        } else {
            results.onComplete(new CompletionContext<>(Status.FAILED, (Throwable) ending, request, chosen));
        }
    }
}
