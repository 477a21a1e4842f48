package io.gossip.spring.boot.internal.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.GossipBuilderCustomizer;
import io.gossip.spring.boot.grpc.GossipGrpcAutoConfiguration;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.SynchronizationContext;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class GrpcPortWarningTest {

    @Test
    void namesTheServiceOfAChannelAndItsFallbackButNoOther(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("emergency.json"), """
                { "billing": [ { "host": "a", "port": 80 } ],
                  "billing-west": [ { "host": "b", "port": 80 } ],
                  "shop": [ { "host": "c", "port": 80 } ] }""");

        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(GossipAutoConfiguration.class, GossipGrpcAutoConfiguration.class))
                .withBean(GossipBuilderCustomizer.class, () -> builder -> builder.connected(false))
                .withPropertyValues(
                        "gossip.emergency-file=" + file, "gossip.loadbalancer.fallbacks.billing=billing-west")
                .run(context -> {
                    context.getBean(NameResolverProvider.class)
                            .newNameResolver(URI.create("gossip:///billing"), channel());

                    await().atMost(Duration.ofSeconds(30))
                            .untilAsserted(() -> assertThat(
                                            context.getBean(EmergencyFile.class).status())
                                    .contains("instances of billing, whose", "instances of billing-west, whose")
                                    .doesNotContain("instances of shop"));
                });
    }

    private static NameResolver.Args channel() {
        return NameResolver.Args.newBuilder()
                .setDefaultPort(443)
                .setProxyDetector(address -> null)
                .setSynchronizationContext(new SynchronizationContext((thread, failure) -> {}))
                .setServiceConfigParser(mock(NameResolver.ServiceConfigParser.class))
                .setOffloadExecutor(Runnable::run)
                .build();
    }
}
