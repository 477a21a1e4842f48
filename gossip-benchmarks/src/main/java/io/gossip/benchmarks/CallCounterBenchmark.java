package io.gossip.benchmarks;

import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.calls.CallCounter;
import org.openjdk.jmh.annotations.Benchmark;

/** What counting for the cluster page adds to each balanced call. */
public class CallCounterBenchmark extends MicroBenchmark {

    private final CallCounter counter = new CallCounter(System::nanoTime);

    /** One call. */
    @Benchmark
    public void count() {
        counter.begin(this);
        counter.answered(this);
        counter.end(this, Outcome.SUCCEEDED);
    }
}
