package io.gossip.spring.boot.test;

import org.jspecify.annotations.Nullable;

/** One run of a test method, which tells parallel tests apart. The threads that it starts belong to it, such as that of a timeout. */
final class RunningTest {

    private static final ThreadLocal<@Nullable RunningTest> CURRENT = new InheritableThreadLocal<>();

    private volatile boolean ended;

    private RunningTest() {}

    static void begin() {
        CURRENT.set(new RunningTest());
    }

    static void end() {
        RunningTest test = current();
        if (test != null) {
            test.ended = true;
        }
        CURRENT.remove();
    }

    /** The test to which this thread belongs; null if there is none, or it has ended. */
    static @Nullable RunningTest current() {
        RunningTest test = CURRENT.get();
        return test == null || test.ended ? null : test;
    }

    /** Whether this thread belongs to one running test, and the given test is another one. */
    static boolean isAnother(@Nullable RunningTest test) {
        RunningTest current = current();
        return test != null && !test.ended && current != null && !current.equals(test);
    }
}
