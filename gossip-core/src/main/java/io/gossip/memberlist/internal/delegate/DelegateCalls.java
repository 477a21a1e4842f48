package io.gossip.memberlist.internal.delegate;

import io.gossip.memberlist.EventDelegate;
import io.gossip.memberlist.InputConfig;
import io.gossip.runtime.Backlog;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Outbox;
import io.gossip.runtime.internal.Tasks;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How delegates are called: directly on the event loop, or on the application's executor. Used on the event loop. */
public interface DelegateCalls {

    /**
     * A question to the application.
     *
     * @param whom name of the delegate, for the log
     * @param heldBytes approximate number of received bytes that stay in memory until the answer
     * @param code calls the delegate
     * @param fallback the answer if the delegate throws
     */
    record Question<T>(String whom, long heldBytes, Supplier<T> code, T fallback) {

        /** Creates a question that holds no significant amount of memory. */
        Question(String whom, Supplier<T> code, T fallback) {
            this(whom, 0, code, fallback);
        }

        /** Creates a notification in the form of a question, which is dropped if too many are waiting. */
        static Question<Boolean> withoutAnswer(String whom, long heldBytes, Runnable code) {
            return new Question<>(
                    whom,
                    heldBytes,
                    () -> {
                        code.run();
                        return true;
                    },
                    false);
        }
    }

    /**
     * Asks a question and passes the answer on, on the event loop.
     *
     * @param then called once, before or after this method returns; never if the node is shut down in the meantime
     * @return false if the question was not asked, because too many are waiting or they hold too much memory
     */
    <T> boolean ask(Question<T> question, Consumer<T> then);

    /**
     * Notifies the event delegate of a change, which is never dropped.
     *
     * @param folded called on the event loop if the change is combined with waiting ones of the same node
     */
    void tell(MemberChange change, Runnable folded);

    /** Number of questions without an answer. */
    int unanswered();

    /**
     * Asks one part of a question separately, so that an exception only affects that part. Called while the question is
     * running.
     */
    <T> T askWithin(Question<T> part);

    /** How the alive delegate and the merge delegate are called. */
    default DelegateCalls ofFilters() {
        return this;
    }

    /** Calls delegates directly, on the event loop. For delegates that belong to the engine, such as those of serf. */
    final class Inline implements DelegateCalls {

        private final Supplier<EventDelegate> events;
        private final @Nullable DelegateCalls filters;

        public Inline(EventDelegate events) {
            this(() -> events, null);
        }

        /** Takes another way to call the filters, which belong to the application. */
        public Inline(Supplier<EventDelegate> events, @Nullable DelegateCalls filters) {
            this.events = events;
            this.filters = filters;
        }

        @Override
        public DelegateCalls ofFilters() {
            return filters == null ? this : filters;
        }

        @Override
        public <T> boolean ask(Question<T> question, Consumer<T> then) {
            then.accept(question.code().get());
            return true;
        }

        @Override
        public void tell(MemberChange change, Runnable folded) {
            change.tell(events.get());
        }

        @Override
        public int unanswered() {
            return filters == null ? 0 : filters.unanswered();
        }

        @Override
        public <T> T askWithin(Question<T> part) {
            return part.code().get();
        }
    }

    /**
     * Calls user code on the application's executor, in order, and passes the answers to the event loop. The number of
     * waiting questions and the memory they hold are limited, so that an application that is slower than the network does
     * not exhaust the memory. A question that exceeds the memory limit by itself is asked when no other one holds memory;
     * otherwise a valid message might be refused forever.
     */
    final class OffLoop implements DelegateCalls {

        private final EventLoop loop;
        private final Outbox outbox;
        private final Backlog<MemberChange, MemberChange.Kind> changes;
        private final int maxWaiting;
        private final long maxHeldBytes;
        private int waiting;
        private long heldBytes;

        public OffLoop(EventLoop loop, Outbox outbox, EventDelegate events, InputConfig limits) {
            this.loop = loop;
            this.outbox = outbox;
            this.changes = new Backlog<>(
                    loop::nanoTime,
                    limits.handoffQueueDepth(),
                    new MemberChange.Sums(),
                    change -> outbox.userCode().run("The event delegate", () -> change.tell(events)));
            this.maxWaiting = limits.handoffQueueDepth();
            this.maxHeldBytes = limits.handoffQueueBytes();
        }

        @Override
        public <T> boolean ask(Question<T> question, Consumer<T> then) {
            long held = question.heldBytes();
            if (waiting >= maxWaiting || (held > 0 && heldBytes > 0 && held > maxHeldBytes - heldBytes)) {
                return false;
            }
            waiting++;
            heldBytes += held;
            outbox.run(() -> {
                T answer = askWithin(question);
                Tasks.executeUnlessClosed(loop, () -> {
                    waiting--;
                    heldBytes -= held;
                    then.accept(answer);
                });
            });
            return true;
        }

        @Override
        public void tell(MemberChange change, Runnable folded) {
            outbox.runOncePublished(way -> {
                if (!changes.add(change, way)) {
                    folded.run();
                }
            });
        }

        @Override
        public int unanswered() {
            return waiting;
        }

        @Override
        public <T> T askWithin(Question<T> part) {
            return outbox.userCode().ask(part.whom(), part.code(), part.fallback());
        }
    }
}
