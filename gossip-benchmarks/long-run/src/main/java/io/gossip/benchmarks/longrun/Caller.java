package io.gossip.benchmarks.longrun;

import com.google.protobuf.StringValue;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.http.client.reactive.ClientHttpConnectorBuilder;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.boot.webclient.WebClientCustomizer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.grpc.client.GrpcChannelFactory;
import org.springframework.http.HttpMethod;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/** An application that calls all services at a fixed rate, whether or not earlier calls have ended. It configures no retries. */
@EnableAutoConfiguration
class Caller {

    /** Every call has a new key in this header, whether or not the caller routes by it. */
    static final String KEY = "x-key";

    /** Between two calls of one kind to one service. */
    private static final int PAUSE_MILLIS = 500;

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    /** Fixed, so that a change in the number of threads is not the experiment's. */
    private final ExecutorService threads = Executors.newFixedThreadPool(24);

    public static void main(String[] args) {
        ApplicationContext context = SpringApplication.run(Caller.class, args);
        Cluster.SERVICES.forEach(service -> context.getBean(Caller.class).keepCalling(context, service));
    }

    @Bean
    @LoadBalanced
    RestClient.Builder blocking(RestClientBuilderConfigurer configurer) {
        return configurer.configure(RestClient.builder());
    }

    @Bean
    @LoadBalanced
    WebClient.Builder reactive(ObjectProvider<WebClientCustomizer> customizers) {
        WebClient.Builder builder = WebClient.builder();
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return builder;
    }

    /** By default, Reactor Netty keeps a pool for each address that it has ever called, with the closed connections in it. */
    @Bean
    @ConditionalOnBooleanProperty("caller.evicts")
    ClientHttpConnectorBuilder<?> evictingPools() {
        ConnectionProvider pools = ConnectionProvider.builder("evicting")
                .maxConnections(500)
                .evictInBackground(Duration.ofSeconds(30))
                .disposeInactivePoolsInBackground(Duration.ofSeconds(30), Duration.ofMinutes(1))
                .build();
        return ClientHttpConnectorBuilder.reactor().withHttpClientFactory(() -> HttpClient.create(pools));
    }

    private void keepCalling(ApplicationContext context, String service) {
        String name = context.getEnvironment().getRequiredProperty("gossip.node-name");
        for (Call.Kind kind : Call.Kind.values()) {
            Supplier<String> request;
            if (kind == Call.Kind.GRPC) {
                request = grpc(context, service);
            } else if (!name.equals(Cluster.BLOCKING_CALLER)) {
                request = webClient(context, service, HttpMethod.valueOf(kind.name()));
            } else {
                request = restClient(context, service, HttpMethod.valueOf(kind.name()));
            }
            var unused = clock.scheduleAtFixedRate(
                    () -> threads.execute(() -> call(name, service, kind, request)),
                    ThreadLocalRandom.current().nextInt(PAUSE_MILLIS),
                    PAUSE_MILLIS,
                    TimeUnit.MILLISECONDS);
        }
    }

    private static void call(String caller, String service, Call.Kind kind, Supplier<String> request) {
        long began = System.currentTimeMillis();
        String failure;
        try {
            String answer = request.get();
            failure = service.equals(answer) ? "" : "answered by " + answer;
        } catch (RuntimeException e) {
            failure = e + " / " + NestedExceptionUtils.getMostSpecificCause(e);
        }
        new Call(began, System.currentTimeMillis(), caller, service, kind, failure).write();
    }

    private static Supplier<String> restClient(ApplicationContext context, String service, HttpMethod method) {
        RestClient client =
                context.getBean("blocking", RestClient.Builder.class).build();
        return () -> client.method(method)
                .uri("http://" + service + "/")
                .header(KEY, newKey())
                .retrieve()
                .body(String.class);
    }

    private static Supplier<String> webClient(ApplicationContext context, String service, HttpMethod method) {
        WebClient client = context.getBean("reactive", WebClient.Builder.class).build();
        return () -> client.method(method)
                .uri("http://" + service + "/")
                .header(KEY, newKey())
                .retrieve()
                .bodyToMono(String.class)
                .block();
    }

    private static Supplier<String> grpc(ApplicationContext context, String service) {
        Channel channel = context.getBean(GrpcChannelFactory.class).createChannel(service);
        return () -> {
            Metadata headers = new Metadata();
            headers.put(Metadata.Key.of(KEY, Metadata.ASCII_STRING_MARSHALLER), newKey());
            return ClientCalls.blockingUnaryCall(
                            ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                            Instance.NAME,
                            CallOptions.DEFAULT.withDeadlineAfter(Call.TIMEOUT),
                            StringValue.getDefaultInstance())
                    .getValue();
        };
    }

    private static String newKey() {
        return UUID.randomUUID().toString();
    }
}
