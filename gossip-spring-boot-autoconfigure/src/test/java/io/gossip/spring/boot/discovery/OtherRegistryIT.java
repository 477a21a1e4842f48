package io.gossip.spring.boot.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.gossip.testing.RecordedLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Real threads, and a virtual clock. */
class OtherRegistryIT {

    @Test
    void moreHangingQueriesThanThreadsAreLoggedAndDoNotKeepTheNextOneFromRunning() {
        CompletableFuture<List<String>> uninterruptible = new CompletableFuture<>();
        AtomicInteger queries = new AtomicInteger();
        DiscoveryClient client = mock();
        when(client.description()).thenReturn("Consul");
        when(client.getServices())
                .thenAnswer(call -> queries.incrementAndGet() <= 3 ? uninterruptible.join() : List.of("billing"));
        when(client.getInstances(anyString())).thenAnswer(call -> uninterruptible.join());
        AtomicLong now = new AtomicLong();
        OtherRegistry registry = new OtherRegistry(client, () -> 0, false, true, OtherRegistry.threads(), now::get);

        try (RecordedLog log = new RecordedLog()) {
            List.of("asked-once", "asked-once-too").forEach(name -> registry.instances(name, Duration.ZERO, false));
            await().pollInterval(Duration.ofMillis(10)).untilAsserted(() -> {
                now.addAndGet(Duration.ofSeconds(20).toNanos());
                assertThat(registry.services(Duration.ZERO)).containsExactly("billing");
            });
            assertThat(log.messages()).anyMatch(line -> line.startsWith("Consul has not answered within 30 s"));
        } finally {
            uninterruptible.complete(List.of());
        }
    }
}
