package io.gossip.spring.boot.discovery;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The cached answer to one query of a registry that may be slow or down. It is refreshed in the background while
 * callers ask for it.
 *
 * <p>Callers wait only if there is no recent answer. If the registry hangs or fails, its last answer is kept until
 * a later query succeeds.
 */
final class BackgroundAnswer<T> {

    /** An answer of this age is refreshed. */
    static final Duration REFRESHED_AFTER = Duration.ofSeconds(5);

    /** An answer of this age is returned only if the registry does not give a new one in time. */
    static final Duration OUTDATED_AFTER = Duration.ofSeconds(10);

    /** How long callers wait for a newer answer, counted from the query. */
    private static final Duration NEWER_WITHIN = Duration.ofSeconds(1);

    /** Spring Cloud LoadBalancer's limit for a query. A client without a timeout may never end one by itself. */
    static final Duration INTERRUPTED_AFTER = Duration.ofSeconds(30);

    private record Answer<T>(T value, long nanos, boolean failed) {}

    private final class Question {

        final long nanos;
        final CountDownLatch answered = new CountDownLatch(1);
        final FutureTask<?> task = new FutureTask<>(this::answer, null);
        private final AtomicBoolean ended = new AtomicBoolean();

        /** Null while the query waits for a thread. */
        private volatile @Nullable Long runsSince;

        Question(long nanos) {
            this.nanos = nanos;
        }

        /** A query may ignore the interrupt and keep its thread. Each of those doubles the limit, so that they stay few. */
        void giveUpIfOverdue(long now) {
            Long since = runsSince;
            if (since != null
                    && now - since >= INTERRUPTED_AFTER.toNanos() << hanging.get()
                    && ended.compareAndSet(false, true)) {
                countHanging(1);
                publish(null);
                task.cancel(true);
            }
        }

        private void answer() {
            runsSince = nanoTime.getAsLong();
            T before = last.value;
            T value = null;
            try {
                value = asking.get();
            } finally {
                if (ended.compareAndSet(false, true)) {
                    publish(value);
                } else {
                    countHanging(-1);
                    // A late answer counts unless a newer query has brought one.
                    if (value != null && last.failed && last.value.equals(before)) {
                        last = new Answer<>(value, nanoTime.getAsLong(), false);
                    }
                }
            }
        }

        /** @param value null if the query has failed */
        private void publish(@Nullable T value) {
            last = new Answer<>(value != null ? value : last.value, nanoTime.getAsLong(), value == null);
            pending.set(null);
            answered.countDown();
        }

        private void countHanging(int change) {
            hanging.addAndGet(change);
            hangingChanged.accept(change);
        }
    }

    private final Supplier<T> asking;
    private final Executor executor;
    private final IntConsumer hangingChanged;
    private final LongSupplier nanoTime;
    private final AtomicInteger hanging = new AtomicInteger();
    private final AtomicReference<@Nullable Question> pending = new AtomicReference<>();
    private final Answer<T> nothing;
    private volatile Answer<T> last;

    /**
     * Creates the cache without querying the registry.
     *
     * @param asking queries the registry; may block and throw, and must log its exceptions
     * @param nothing the value until there is an answer
     * @param executor runs the queries
     * @param hangingChanged gets 1 when a query is given up, and -1 when its thread is free again
     * @param nanoTime the clock
     */
    BackgroundAnswer(
            Supplier<T> asking, T nothing, Executor executor, IntConsumer hangingChanged, LongSupplier nanoTime) {
        this.asking = asking;
        this.executor = executor;
        this.hangingChanged = hangingChanged;
        this.nanoTime = nanoTime;
        this.nothing = new Answer<>(nothing, nanoTime.getAsLong() - OUTDATED_AFTER.toNanos(), false);
        this.last = this.nothing;
    }

    /**
     * Returns the answer.
     *
     * @param timeout how long to wait for the first answer, counted from the query
     * @param mayWait whether this thread may block
     * @return null if the caller should wait for the answer, but this thread may not block
     */
    @SuppressWarnings("ReferenceEquality") // identity tells whether there has been an answer
    @Nullable
    T get(Duration timeout, boolean mayWait) {
        long now = nanoTime.getAsLong();
        if (now - last.nanos < REFRESHED_AFTER.toNanos()) {
            return last.value;
        }
        Question question = ask(now);
        Answer<T> known = last;
        long left = question.nanos + (known == nothing ? timeout : NEWER_WITHIN).toNanos() - now;
        if (known.failed || now - known.nanos < OUTDATED_AFTER.toNanos() || left <= 0) {
            return known.value;
        }
        return mayWait ? await(question, left) : null;
    }

    /**
     * Whether the registry has answered and no query is running, so that only a copy is lost if this object is dropped.
     */
    boolean isSettled() {
        return pending.get() == null && !last.failed;
    }

    /** Whether a query has been waiting for a thread for a while, perhaps behind others that hang. */
    boolean isHeldUp() {
        Question asked = pending.get();
        return asked != null
                && asked.runsSince == null
                && nanoTime.getAsLong() - asked.nanos >= REFRESHED_AFTER.toNanos();
    }

    void giveUpIfOverdue() {
        Question asked = pending.get();
        if (asked != null) {
            asked.giveUpIfOverdue(nanoTime.getAsLong());
        }
    }

    private T await(Question question, long nanos) {
        try {
            boolean unused = question.answered.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return last.value;
    }

    private Question ask(long now) {
        while (true) {
            Question asked = pending.get();
            if (asked != null) {
                asked.giveUpIfOverdue(now);
                return asked;
            }
            Question question = new Question(now);
            if (pending.compareAndSet(null, question)) {
                executor.execute(question.task);
                return question;
            }
        }
    }
}
