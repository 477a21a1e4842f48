package io.gossip.applications.nacos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.springframework.web.client.RestClient;

/** Calls the service {@code stock} through a gateway until it is closed. */
final class Load implements AutoCloseable {

    /** So many random choices all but certainly reach each of a few instances. */
    private static final int RECENT = 60;

    private final Queue<String> answers = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> calls;
    private volatile boolean closed;

    Load(RestClient gateway) {
        calls = CompletableFuture.runAsync(() -> call(gateway), task -> new Thread(task, "load").start());
    }

    private void call(RestClient gateway) {
        while (!closed) {
            try {
                answers.add(gateway.get().uri("/stock/who").retrieve().requiredBody(String.class));
                Thread.sleep(20);
            } catch (InterruptedException | RuntimeException e) {
                failures.add(e.toString());
            }
        }
    }

    /** Waits until exactly these instances share the calls. */
    void reaches(String... instances) {
        int first = answers.size();
        await().atMost(Duration.ofMinutes(2))
                .failFast(() -> !failures.isEmpty())
                .untilAsserted(() -> {
                    List<String> all = List.copyOf(answers);
                    assertThat(all.size()).isGreaterThan(first + RECENT);
                    assertThat(all.subList(all.size() - RECENT, all.size())).containsOnly(instances);
                });
    }

    /** Asserts that no call has failed. */
    @Override
    public void close() {
        closed = true;
        calls.join();
        System.out.printf("%d calls were answered, and %d failed%n", answers.size(), failures.size());
        assertThat(failures.stream().limit(3)).isEmpty();
    }
}
