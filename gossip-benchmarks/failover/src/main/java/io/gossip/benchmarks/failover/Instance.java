package io.gossip.benchmarks.failover;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An instance of the service that is called. */
@SpringBootConfiguration
@EnableAutoConfiguration
@RestController
class Instance {

    /** How an instance treats its calls. */
    enum Condition {
        /** Answers at once. */
        IDLE(0),
        WELL(5),
        FAILS(0),
        HANGS(3_000),
        SLOW(300),
        /** Answers as if it were well, but its readiness probe fails. */
        UNREADY(5);

        private final int millis;

        Condition(int millis) {
            this.millis = millis;
        }
    }

    private final String port;
    private final Queue<Long> arrivals = new ConcurrentLinkedQueue<>();
    private volatile Condition condition = Condition.IDLE;

    /** Null while its capacity has no limit. */
    private volatile Workers workers;

    Instance(Environment environment) {
        port = environment.getRequiredProperty("server.port");
    }

    @Bean
    HealthIndicator database() {
        return () -> (condition == Condition.UNREADY ? Health.down() : Health.up()).build();
    }

    /** Says which instance answers. */
    @GetMapping("/who")
    ResponseEntity<String> who() throws InterruptedException {
        Condition now = condition;
        if (now != Condition.IDLE) {
            arrivals.add(System.currentTimeMillis());
        }
        if (workers != null) {
            workers.serve();
        }
        if (now.millis > 0) {
            Thread.sleep(now.millis);
        }
        return ResponseEntity.status(now == Condition.FAILS ? 500 : 200).body(port);
    }

    void limit(Workers next) {
        workers = next;
    }

    void become(Condition next) {
        condition = next;
    }

    /** When calls have arrived, except while it was idle. */
    Stream<Long> arrivals() {
        return arrivals.stream();
    }
}
