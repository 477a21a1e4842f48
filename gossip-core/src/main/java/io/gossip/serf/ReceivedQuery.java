package io.gossip.serf;

import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** A {@link Query} that this node should answer; see {@link Serf#onQuery}. May be used by any thread, also after the handler has returned. */
public final class ReceivedQuery {

    private final String name;
    private final Bytes payload;
    private final String from;
    private final long deadlineNanos;
    private final LongSupplier nanoTime;
    private final Function<Bytes, CompletableFuture<Void>> answer;
    private final AtomicBoolean answered = new AtomicBoolean();

    ReceivedQuery(
            String name,
            Bytes payload,
            String from,
            long timeoutNanos,
            LongSupplier nanoTime,
            Function<Bytes, CompletableFuture<Void>> answer) {
        this.name = name;
        this.payload = payload;
        this.from = from;
        this.deadlineNanos = nanoTime.getAsLong() + Math.min(Math.max(0, timeoutNanos), Query.MAX_TIMEOUT.toNanos());
        this.nanoTime = nanoTime;
        this.answer = answer;
    }

    /**
     * The query's name.
     *
     * @return the name for which the handler was added
     */
    public String name() {
        return name;
    }

    /**
     * The query's data.
     *
     * @return possibly empty
     */
    public Bytes payload() {
        return payload;
    }

    /**
     * The query's data as text.
     *
     * @return the payload, read as UTF-8
     */
    public String text() {
        return payload.text();
    }

    /**
     * The member that asks.
     *
     * @return its name
     */
    public String from() {
        return from;
    }

    /**
     * How long the member that asks still waits for an answer.
     *
     * @return zero if it is too late
     */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, deadlineNanos - nanoTime.getAsLong()));
    }

    /**
     * Answers the query. Each node can answer once.
     *
     * @param data the answer, possibly empty; must fit into a packet, which leaves about 1,300 bytes
     * @return completes when the answer has been sent, which does not mean that it has arrived; fails with an
     *     {@link IllegalArgumentException} if it is too long, after which another answer is possible, and with an {@link IllegalStateException} if the query has been answered
     *     already, if it is too late, or if this node is closed
     */
    public CompletableFuture<Void> answer(Bytes data) {
        if (remaining().isZero()) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("It is too late to answer the query '" + name + "'"));
        }
        if (answered.getAndSet(true)) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("The query '" + name + "' has been answered already"));
        }
        return answer.apply(data).whenComplete((sent, failure) -> {
            if (failure != null) {
                answered.set(false); // for example with a shorter answer
            }
        });
    }

    @Override
    public String toString() {
        return "ReceivedQuery[" + name + " from " + from + "]";
    }
}
