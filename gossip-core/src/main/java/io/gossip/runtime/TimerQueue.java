package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The timers of one event loop, and the rule that a pause of this node must not make its peers look dead.
 *
 * <p>The queue is a binary heap ordered by deadline and, for equal deadlines, by the order of scheduling. Each entry
 * knows its position, so a cancelled timer is removed immediately, also from memory. The event loop only has to provide
 * a single wake-up, for the earliest timer. An obsolete wake-up still fires and is then ignored, which is cheaper than
 * cancelling it.
 *
 * <p><b>The pause rule.</b> While a process is paused, packets accumulate in the socket buffers and timers become
 * overdue. If the timers ran first, peers would be blamed for acks that are already in the buffer. Therefore a wake-up
 * that is late by {@link #STALL_NANOS} or more does not run any timer yet: it lets the loop handle its inputs, round
 * after round, until a round brings nothing new. Then it tells the {@link StallListener}s how late the loop was, and
 * only then runs the due timers. The number of rounds and their duration are limited by {@link #MAX_DRAIN_ROUNDS} and
 * {@link #MAX_DRAIN_NANOS}, so a flood of packets delays timers but cannot starve them. (In a model of Lifeguard's
 * experiments, this order alone reduces the number of members wrongly declared dead after pauses from tens of thousands
 * to none.)
 *
 * <p>The threshold is half a LAN gossip interval. Shorter pauses do not need this treatment, because a loop handles its
 * inputs once before its timers anyway, and the shortest protocol timeout is well above the threshold. Applying the
 * rule unnecessarily costs a few microseconds.
 *
 * <p>Not thread-safe: all methods except {@link #schedule} must be called on the loop.
 */
@Internal
public final class TimerQueue {

    /** A loop that is late by this much counts as paused: 100 ms. */
    public static final long STALL_NANOS = 100_000_000L;

    /** Maximum number of input rounds before overdue timers run; more than full socket buffers need. */
    public static final int MAX_DRAIN_ROUNDS = 128;

    /** Maximum time for which input is handled before overdue timers run: 500 ms, not counting another pause in the meantime. */
    public static final long MAX_DRAIN_NANOS = 500_000_000L;

    private static final int FIRST_CAPACITY = 16;
    private static final int NOT_QUEUED = -1;

    /** What a timer queue needs from its event loop. */
    public interface Driver {

        /**
         * The current time, as in {@link EventLoop#nanoTime()}.
         *
         * @return nanoseconds since an arbitrary instant
         */
        long nanoTime();

        /**
         * Whether the caller is on the loop.
         *
         * @return true on the loop's own thread
         */
        boolean inEventLoop();

        /**
         * Runs a task on the loop after everything that is already queued; called from any thread.
         *
         * @param task what to run
         */
        void execute(Runnable task);

        /**
         * Calls back on the loop after a delay; called on the loop.
         *
         * @param delayNanos nanoseconds from now, zero or more
         * @param wakeUp what to call
         * @return cancels the wake-up
         */
        Timer wakeUp(long delayNanos, Runnable wakeUp);

        /**
         * Calls back on the loop after it has handled its inputs once more; called on the loop.
         *
         * @param round what to call
         */
        void afterNextInput(Runnable round);

        /**
         * Records an exception of a timer or listener; called on the loop.
         *
         * @param task what was run
         * @param cause what it threw
         */
        void failed(Object task, Throwable cause);
    }

    private final Driver driver;
    private final List<StallListener> stallListeners = new ArrayList<>(1);

    private Entry[] heap = new Entry[FIRST_CAPACITY];
    private int size;
    private long nextSequence;

    private boolean armed;
    private long armedFor;
    private Timer wakeUp = TimerQueue::nothing;

    private long inputs;
    private boolean busy;
    private int drainRounds;
    private long drainSince;
    private long lastRound;
    private long inputsBefore;
    private long lateNanos;

    /**
     * Creates an empty queue.
     *
     * @param driver the event loop
     */
    public TimerQueue(Driver driver) {
        this.driver = driver;
    }

    /**
     * Adds a timer; may be called from any thread.
     *
     * @param delayNanos nanoseconds from now; zero or less means as soon as possible
     * @param task what to run
     * @return cancels the timer; to be used on the loop
     */
    public Timer schedule(long delayNanos, Runnable task) {
        // Half the range (146 years), so that deadlines can be compared by subtraction.
        long delay = Math.min(Math.max(delayNanos, 0), Long.MAX_VALUE / 2);
        Entry entry = new Entry(driver.nanoTime() + delay, task);
        if (driver.inEventLoop()) {
            add(entry);
        } else {
            driver.execute(() -> add(entry));
        }
        return entry;
    }

    /**
     * Adds a listener for pauses.
     *
     * @param listener the listener
     */
    public void onStall(StallListener listener) {
        stallListeners.add(listener);
    }

    /** Records input from outside; the rounds of input continue as long as there is any. */
    public void inputHandled() {
        inputs++;
    }

    /**
     * Number of waiting timers.
     *
     * @return 0 or more
     */
    public int size() {
        return size;
    }

    private void wokenUp() {
        armed = false;
        if (busy || size == 0) {
            return;
        }
        busy = true;
        long now = driver.nanoTime();
        // Not the delay of the earliest timer: input handled just before may have cancelled all overdue ones.
        long late = now - armedFor;
        if (late >= STALL_NANOS) {
            startDrain(now, late);
        } else {
            runDue(now);
        }
    }

    private void startDrain(long now, long late) {
        drainRounds = 0;
        drainSince = now;
        lastRound = now;
        lateNanos = late;
        inputsBefore = inputs;
        driver.afterNextInput(this::drained);
    }

    private void drained() {
        long now = driver.nanoTime();
        if (now - lastRound >= STALL_NANOS) {
            // Paused again in the meantime: the input received during that pause gets its own time limit.
            drainSince = now;
        }
        lastRound = now;
        drainRounds++;
        boolean quiet = inputs == inputsBefore;
        inputsBefore = inputs;
        if (!quiet && drainRounds < MAX_DRAIN_ROUNDS && now - drainSince < MAX_DRAIN_NANOS) {
            driver.afterNextInput(this::drained);
            return;
        }
        for (int i = 0; i < stallListeners.size(); i++) {
            StallListener listener = stallListeners.get(i);
            try {
                listener.stalled(lateNanos);
            } catch (Throwable e) {
                driver.failed(listener, e);
            }
        }
        runDue(now);
    }

    /**
     * Runs the timers that were due and known at the given time. Timers scheduled by these have to wait, because they
     * might starve the inputs.
     */
    private void runDue(long now) {
        long end = nextSequence;
        while (size > 0 && heap[0].deadline - now <= 0 && heap[0].sequence - end < 0) {
            Entry due = heap[0];
            remove(due);
            Runnable task = due.task;
            due.task = TimerQueue::nothing;
            try {
                task.run();
            } catch (Throwable e) {
                driver.failed(task, e);
            }
        }
        busy = false;
        arm();
    }

    private void arm() {
        if (busy || size == 0) {
            return;
        }
        long deadline = heap[0].deadline;
        if (armed && armedFor - deadline <= 0) {
            return;
        }
        if (armed) {
            wakeUp.cancel();
        }
        armed = true;
        armedFor = deadline;
        wakeUp = driver.wakeUp(Math.max(0, deadline - driver.nanoTime()), this::wokenUp);
    }

    private void add(Entry entry) {
        if (entry.cancelled) {
            return;
        }
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, size * 2);
        }
        entry.sequence = nextSequence++;
        siftUp(size++, entry);
        arm();
    }

    private void remove(Entry entry) {
        int hole = entry.index;
        entry.index = NOT_QUEUED;
        Entry last = heap[--size];
        heap[size] = null;
        if (last == entry) {
            return;
        }
        siftDown(hole, last);
        if (last.index == hole) {
            siftUp(hole, last);
        }
    }

    private void siftUp(int from, Entry entry) {
        int i = from;
        while (i > 0) {
            int parent = (i - 1) >>> 1;
            if (!entry.before(heap[parent])) {
                break;
            }
            put(i, heap[parent]);
            i = parent;
        }
        put(i, entry);
    }

    private void siftDown(int from, Entry entry) {
        int i = from;
        while (2 * i + 1 < size) {
            int child = 2 * i + 1;
            if (child + 1 < size && heap[child + 1].before(heap[child])) {
                child++;
            }
            if (!heap[child].before(entry)) {
                break;
            }
            put(i, heap[child]);
            i = child;
        }
        put(i, entry);
    }

    private void put(int i, Entry entry) {
        heap[i] = entry;
        entry.index = i;
    }

    /** Replaces a finished task. A handle may be kept for a long time, and must not keep the task's objects in memory. */
    private static void nothing() {}

    private final class Entry implements Timer {

        private final long deadline;
        private Runnable task;
        private long sequence;
        private int index = NOT_QUEUED;
        private boolean cancelled;

        Entry(long deadline, Runnable task) {
            this.deadline = deadline;
            this.task = task;
        }

        boolean before(Entry other) {
            long difference = deadline - other.deadline;
            return difference < 0 || (difference == 0 && sequence - other.sequence < 0);
        }

        @Override
        public void cancel() {
            cancelled = true;
            task = TimerQueue::nothing;
            if (index != NOT_QUEUED) {
                remove(this);
            }
        }
    }
}
