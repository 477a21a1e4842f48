package io.gossip.spring.boot.loadbalancer.retry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.test.VirtualMembers;
import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.web.client.RestClient;

@DirtiesContext // a cached context would stay in gRPC's global registry
@SpringBootTest(
        classes = SchemeOfCallsTest.Application.class,
        webEnvironment = WebEnvironment.NONE,
        properties = "spring.main.banner-mode=off")
class SchemeOfCallsTest {

    @Autowired
    VirtualMembers members;

    @Autowired
    RetryInterceptor interceptor;

    @Autowired
    LoadBalancerClient loadBalancer;

    @ParameterizedTest
    @CsvSource({"http, http, http, ws", "http, https, https, wss", "https, http, https, ws", "https, https, https, wss"
    })
    void aCallIsSecureIfItsUrlOrItsInstanceIsAndLeavesOtherUrlsTheirScheme(
            String ofUrl, String ofInstance, String ofCall, String ofWebSocket) {
        members.add("inventory", ofInstance + "://10.0.0.1:8080");
        RestClient client = RestClient.builder()
                .requestInterceptor(interceptor)
                .requestInterceptor((request, body, next) ->
                        new MockClientHttpResponse(request.getURI().toString().getBytes(UTF_8), 200))
                .build();

        assertThat(client.get().uri(ofUrl + "://inventory/a").retrieve().body(String.class))
                .isEqualTo(ofCall + "://10.0.0.1:8080/a");
        ServiceInstance instance = loadBalancer.choose("inventory");
        assertThat(LoadBalancerUriTools.reconstructURI(instance, URI.create("ws://inventory")))
                .hasScheme(ofWebSocket);
    }

    @EnableAutoConfiguration
    static class Application {}
}
