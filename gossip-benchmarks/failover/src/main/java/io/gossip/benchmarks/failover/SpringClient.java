package io.gossip.benchmarks.failover;

import java.net.http.HttpClient;
import java.util.concurrent.Callable;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** An application that calls through Spring Cloud LoadBalancer. */
@SpringBootConfiguration
@EnableAutoConfiguration
class SpringClient {

    /** Not the one that a registry's client would take for its own calls. */
    @Bean(defaultCandidate = false)
    @LoadBalanced
    RestClient.Builder balancedClient() {
        return builder();
    }

    static Callable<String> balanced(ConfigurableApplicationContext application, String service) {
        return calling(application.getBean("balancedClient", RestClient.Builder.class), service);
    }

    /** The same client without a load balancer. */
    static Callable<String> direct(String address) {
        return calling(builder(), address);
    }

    private static Callable<String> calling(RestClient.Builder builder, String host) {
        RestClient client = builder.baseUrl("http://" + host).build();
        return () -> client.get().uri("/who").retrieve().body(String.class);
    }

    private static RestClient.Builder builder() {
        JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory(HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Caller.TIMEOUT)
                .build());
        requests.setReadTimeout(Caller.TIMEOUT);
        return RestClient.builder().requestFactory(requests);
    }
}
