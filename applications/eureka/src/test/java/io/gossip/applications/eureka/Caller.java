package io.gossip.applications.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** Calls a service continuously, and records which instances answered and which calls failed. */
final class Caller implements AutoCloseable {

    private final List<String> answers = Collections.synchronizedList(new ArrayList<>());
    private final List<String> failures = Collections.synchronizedList(new ArrayList<>());
    private final Thread thread;
    private volatile boolean closed;

    /** Starts calling {@code http://inventory/who}. */
    Caller(ConfigurableApplicationContext application) {
        this(application.getBean("balancedClient", RestClient.Builder.class), "http://inventory/who", 5);
    }

    /** Starts asking a process that makes the call and passes the answer on. */
    Caller(int port) {
        this(RestClient.builder(), "http://127.0.0.1:" + port + "/call", 25);
    }

    private Caller(RestClient.Builder builder, String url, int pauseMillis) {
        RestClient client = builder.build();
        thread = new Thread(() -> call(client, url, pauseMillis), "caller");
        thread.start();
    }

    private void call(RestClient client, String url, int pauseMillis) {
        while (!closed) {
            try {
                answers.add(String.valueOf(client.get().uri(url).retrieve().body(String.class)));
                Thread.sleep(pauseMillis);
            } catch (InterruptedException | RuntimeException e) {
                failures.add(e.toString());
            }
        }
    }

    /** Waits until exactly these instances share the calls. */
    void reaches(String... instances) {
        int first = answers.size();
        int calls = 3 * instances.length + 2;
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            List<String> all = List.copyOf(answers);
            assertThat(all.size() - first)
                    .as("answers; failures: %s", Set.copyOf(List.copyOf(failures)))
                    .isGreaterThanOrEqualTo(calls);
            assertThat(Set.copyOf(all.subList(all.size() - calls, all.size()))).containsExactlyInAnyOrder(instances);
        });
    }

    /** Stops calling and asserts that no call has failed. */
    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        assertThat(failures.stream().distinct()).isEmpty();
    }
}
