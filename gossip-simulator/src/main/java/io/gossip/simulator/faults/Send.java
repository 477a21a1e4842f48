package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.wire.Bytes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Applications send user events or queries, all at once. No application answers the queries, whose timeouts are up to ten seconds.
 *
 * @param what what they send
 * @param targets the hosts of the applications
 * @param count number of messages of each application
 */
@Syntax("send events|queries <hosts> <count>: the applications send this many user events or queries each; the nodes"
        + " run Serf")
public record Send(What what, Targets targets, int count) implements Fault {

    private static final int MAX_MILLIS = 10_000;

    /** What applications send. */
    public enum What {
        /** User events, which reach all applications. */
        EVENTS,
        /** Queries to all applications. */
        QUERIES
    }

    /**
     * Checks the values.
     *
     * @param what what they send
     * @param targets the hosts of the applications
     * @param count 1 to 1,000
     */
    public Send {
        Checks.between("the number of messages", count, 1, 1_000);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        for (Life life : targets.lives(simulation, random)) {
            for (int i = 0; i < count; i++) {
                switch (what) {
                    case EVENTS -> life.sendEvent(payload(random));
                    case QUERIES -> life.query(Duration.ofMillis(1 + random.nextInt(MAX_MILLIS)));
                }
            }
        }
        return () -> {};
    }

    /** Different each time, because equal events that are sent at the same time count as one. */
    private static Bytes payload(RandomGenerator random) {
        return Bytes.of(
                ByteBuffer.allocate(Long.BYTES).putLong(random.nextLong()).array());
    }

    @Override
    public boolean needsSerf() {
        return true;
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
