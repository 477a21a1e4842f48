package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs application code so that its exceptions do no harm: they are logged, at most one line per interval for each
 * piece of code and each class of exception, with the number of suppressed ones.
 *
 * <p>Confined to the tasks of one {@link Dispatcher}, which run one after another, or to one thread.
 */
@Internal
public final class UserCode {

    private static final Logger log = LoggerFactory.getLogger(UserCode.class);

    private final LogLimiter limiter;

    /**
     * Creates an instance without recorded failures.
     *
     * @param nanoTime the clock, called by the thread that runs the code
     */
    public UserCode(LongSupplier nanoTime) {
        this.limiter = new LogLimiter(nanoTime);
    }

    /**
     * Runs code.
     *
     * @param what name of the code in the log, from a small fixed set
     * @param code what to run
     */
    public void run(String what, Runnable code) {
        ask(
                what,
                () -> {
                    code.run();
                    return true;
                },
                false);
    }

    /**
     * Runs code that returns a result.
     *
     * @param what name of the code in the log, from a small fixed set
     * @param code what to run
     * @param fallback the result if it throws
     * @param <T> type of the result
     * @return the result
     */
    public <T> T ask(String what, Supplier<T> code, T fallback) {
        try {
            return code.get();
        } catch (Throwable e) {
            // Everything is caught, because the following tasks of the same batch must still run.
            limiter.log(
                    what, e.getClass().getName(), more -> log.error("{} failed ({} more like this)", what, more, e));
            return fallback;
        }
    }
}
