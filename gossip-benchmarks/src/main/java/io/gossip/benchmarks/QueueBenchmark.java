package io.gossip.benchmarks;

import io.gossip.memberlist.BroadcastQueue;
import io.gossip.wire.Bytes;
import java.time.Duration;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** The queue of news at growing lengths: a hundred times as many pieces must not cost a hundred times as much. */
@SuppressWarnings("NullAway.Init") // JMH calls prepare() first
public class QueueBenchmark extends MicroBenchmark {

    private static final int LENGTHS = 200;
    private static final int MIN_BYTES = 40;

    /** How many pieces wait. */
    @Param({"100", "1000", "10000", "100000"})
    public int pieces = 100;

    private ManualLoop loop;
    private MemoryNetwork network;
    private BroadcastQueue queue;
    private Bytes piece;

    /** Fills the queue with pieces of many lengths. */
    @Setup
    public void prepare() {
        loop = new ManualLoop();
        network = new MemoryNetwork(loop);
        BenchNode node = BenchNode.start(loop, network, "self", 7946, Packets.framing(false, false), Duration.ZERO);
        node.learn(16, new Packets(Packets.framing(false, false)));
        queue = node.node().addBroadcastQueue();
        fill();
        piece = Bytes.of(new byte[MIN_BYTES + LENGTHS / 2]);
    }

    /** One more piece, and the one that was sent most, which is the shortest and oldest of those, is dropped. */
    @Benchmark
    public void addAndDropOne() {
        queue.add(piece, () -> {});
        queue.prune(pieces);
    }

    /**
     * Three packets are filled with what was sent least, and sent; what was sent often enough is replaced.
     *
     * @return how many packets were sent
     */
    @Benchmark
    public long gossipRound() {
        loop.advance(BenchNode.GOSSIP_NANOS);
        fill();
        return network.sent();
    }

    private void fill() {
        for (int i = queue.size(); i < pieces; i++) {
            queue.add(Bytes.of(new byte[MIN_BYTES + i % LENGTHS]), () -> {});
        }
    }
}
