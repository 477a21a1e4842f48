package io.gossip.applications.boot40;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.grpc.client.GrpcChannelFactory;

/** Spring gRPC 1.0 has other properties than its successors, and applies them at another time. */
class OldestGrpcIT {

    private final List<Server> servers = new ArrayList<>();

    @EnableAutoConfiguration
    static class Shop {}

    @AfterEach
    void stopServers() {
        servers.forEach(Server::shutdownNow);
    }

    @ParameterizedTest
    @CsvSource({"billing, true", "gossip:///billing, true", "unlisted, true", "first, false"})
    void keysGoToTheirOwnersUnlessTheChannelNamesAnotherPolicy(String target, boolean routed) throws IOException {
        Map<String, String> tags = new HashMap<>();
        for (int i = 0; i < 3; i++) {
            String port = Integer.toString(startServer());
            tags.putAll(Map.of("service." + i, "billing", "port." + i, port, "gRPC_port." + i, port));
        }
        try (ConfigurableApplicationContext shop = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--gossip.bind-port=0",
                        "--gossip.seeds=",
                        "--gossip.loadbalancer.key-headers.billing=customer",
                        "--spring.grpc.client.default-channel.address=gossip:///billing",
                        "--spring.grpc.client.channels.billing.address=gossip:///billing",
                        "--spring.grpc.client.channels.first.address=gossip:///billing",
                        "--spring.grpc.client.channels.first.default-load-balancing-policy=pick_first")) {
            GossipNode node = shop.getBean(GossipNode.class);
            node.serf().setTags(tags).join();
            Channel channel = shop.getBean(GrpcChannelFactory.class).createChannel(target);
            List<String> keys =
                    IntStream.range(0, 40).mapToObj(Integer::toString).toList();

            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> {
                List<Integer> ports =
                        keys.stream().map(key -> answeringPort(channel, key)).toList();
                assertThat(ports)
                        .isEqualTo(keys.stream()
                                .map(key -> routed
                                        ? node.keyOwners("billing")
                                                .ownerOf(key)
                                                .orElseThrow()
                                                .port()
                                        : ports.get(0))
                                .toList());
            });
        }
    }

    /** The server rejects every call with its port, which needs no generated classes. */
    private int startServer() throws IOException {
        int number = servers.size();
        servers.add(NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new HealthStatusManager().getHealthService())
                .intercept(new ServerInterceptor() {
                    @Override
                    public <Q, A> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                        call.close(
                                Status.NOT_FOUND.withDescription(
                                        Integer.toString(servers.get(number).getPort())),
                                new Metadata());
                        return new ServerCall.Listener<>() {};
                    }
                })
                .build()
                .start());
        return servers.get(number).getPort();
    }

    private static int answeringPort(Channel channel, String key) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("customer", Metadata.ASCII_STRING_MARSHALLER), key);
        try {
            return HealthGrpc.newBlockingStub(
                            ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)))
                    .check(HealthCheckRequest.getDefaultInstance())
                    .getStatusValue();
        } catch (StatusRuntimeException rejection) {
            return Integer.parseInt(rejection.getStatus().getDescription());
        }
    }
}
