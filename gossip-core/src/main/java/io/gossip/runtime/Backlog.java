package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Events that wait for user code, in limited number. Up to a maximum, every event waits separately, in order. Further
 * events are combined into one for each subject, which waits behind the others. User code that hangs therefore does not
 * exhaust the memory, and learns the current state of every subject when it continues.
 *
 * <p>The first list of a large cluster brings an event for each member at once, however fast user code is. So the
 * warning waits until there are more further events than subjects.
 *
 * <p>Must get all events of a subject from the first one on. Events are added by one thread at a time, and delivered by
 * one task at a time.
 *
 * <p>If events were dropped instead, an application that counts members would have a wrong count forever.
 *
 * @param <E> events
 * @param <S> state of a subject, as far as events describe it
 */
@Internal
public final class Backlog<E, S> {

    /**
     * Combines several events of one subject.
     *
     * @param <E> events
     * @param <S> state of a subject, as far as events describe it
     */
    public interface Sums<E, S> {

        /**
         * The subject of an event.
         *
         * @param event any event
         * @return the name of the subject
         */
        String subject(E event);

        /**
         * The state of the subject after an event.
         *
         * @param event any event
         * @return null if the state is the same as before the first event
         */
        @Nullable
        S after(E event);

        /**
         * Adds an event to the earlier ones.
         *
         * @param known the state that was delivered; null if there was none, or nothing remains of it
         * @param sum the events since then, combined; null if there were none, or they cancel each other out
         * @param next the new event
         * @return the event to deliver to a listener that knows this state; null if there is none
         */
        @Nullable
        E add(@Nullable S known, @Nullable E sum, E next);
    }

    private record Sum<E, S>(@Nullable S known, E event) {}

    private static final Logger log = LoggerFactory.getLogger(Backlog.class);

    private final LogLimiter limiter;
    private final int max;
    private final Sums<E, S> sums;
    private final Consumer<E> tell;

    /** By subject, the state after all waiting events have been delivered. */
    private final Map<String, S> known = new HashMap<>();

    private int waiting;

    /** How many events have come since the maximum was reached. */
    private long surplus;

    /** The most subjects that were known at a time, because they may all end at once, too. */
    private int maxSubjects;

    /** By subject, the combined events beyond the maximum; null if there were none since they were last delivered. */
    private @Nullable Map<String, Sum<E, S>> added;

    /**
     * Creates an empty backlog.
     *
     * @param nanoTime the clock, for the log
     * @param max how many events may wait separately
     * @param sums combines further events
     * @param tell delivers an event to user code; must not throw
     */
    public Backlog(LongSupplier nanoTime, int max, Sums<E, S> sums, Consumer<E> tell) {
        this.limiter = new LogLimiter(nanoTime);
        this.max = max;
        this.sums = sums;
        this.tell = tell;
    }

    /**
     * Adds an event.
     *
     * @param event what happened
     * @param way runs the tasks that it receives later, in order
     * @return false if the event is not delivered separately, because it was combined with a waiting one or both
     *     cancelled each other out
     */
    public boolean add(E event, Executor way) {
        String subject = sums.subject(event);
        boolean separate;
        boolean tooSlow;
        synchronized (this) {
            Sum<E, S> before = added == null ? null : added.remove(subject);
            S told = before == null ? known.get(subject) : before.known;
            E sum = sums.add(told, before == null ? null : before.event, event);
            // Events that cancel each other out are treated as if they had not happened.
            S state = sum == null ? told : sums.after(event);
            if (state == null) {
                known.remove(subject);
            } else {
                known.put(subject, state);
            }
            maxSubjects = Math.max(maxSubjects, known.size());
            if (added == null) {
                if (sum == null) {
                    return false;
                }
                if (waiting < max) {
                    waiting++;
                    way.execute(() -> tellOne(sum));
                    return true;
                }
                added = new LinkedHashMap<>();
                added.put(subject, new Sum<>(told, sum));
                surplus = 1;
                way.execute(this::tellSums);
                return true;
            }
            if (sum != null) {
                added.put(subject, new Sum<>(told, sum));
            }
            separate = sum != null && before == null;
            tooSlow = ++surplus > maxSubjects;
        }
        if (tooSlow) {
            limiter.log(
                    "behind",
                    "",
                    more -> log.warn(
                            "More than {} events are waiting, because the application is too slow; further events of each"
                                    + " member are combined into one ({} more like this)",
                            max,
                            more));
        }
        return separate;
    }

    private void tellOne(E event) {
        synchronized (this) {
            waiting--;
        }
        tell.accept(event);
    }

    private void tellSums() {
        List<Sum<E, S>> all;
        synchronized (this) {
            all = added == null ? List.of() : new ArrayList<>(added.values());
            added = null;
        }
        all.forEach(sum -> tell.accept(sum.event));
    }
}
