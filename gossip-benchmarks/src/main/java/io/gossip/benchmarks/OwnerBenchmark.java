package io.gossip.benchmarks;

import io.gossip.discovery.internal.Rendezvous;
import io.gossip.discovery.internal.Rendezvous.Candidate;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** What it costs to find the owner of a key. */
@SuppressWarnings("NullAway.Init") // JMH calls prepare() first
public class OwnerBenchmark extends MicroBenchmark {

    /** Too many for the processor to learn their branches. */
    private static final int KEYS = 1 << 14;

    /** How many instances the service has. */
    @Param({"10", "1000"})
    public int instances;

    /** How many different weights they have. */
    @Param({"1", "5"})
    public int weights;

    private final String[] keys =
            IntStream.range(0, KEYS).mapToObj(i -> "customer-" + (100_000 + i)).toArray(String[]::new);
    private Rendezvous<Candidate> owners;
    private int next;

    /** Makes the service. */
    @Setup
    public void prepare() {
        owners = new Rendezvous<>(
                IntStream.range(0, instances)
                        .mapToObj(i -> new Candidate("stock-" + i, Map.of("weight", "" + (1 + i % weights)), false))
                        .toList(),
                any -> any);
    }

    /**
     * One choice, with the hash of a key of 15 characters.
     *
     * @return the owner
     */
    @Benchmark
    public @Nullable Candidate owner() {
        return owners.owner(keys[next++ & (KEYS - 1)]);
    }
}
