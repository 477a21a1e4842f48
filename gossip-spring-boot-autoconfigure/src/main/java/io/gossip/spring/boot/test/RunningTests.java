package io.gossip.spring.boot.test;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The threads that are running a test method, which tell parallel tests apart. */
final class RunningTests {

    private static final Set<Thread> THREADS = ConcurrentHashMap.newKeySet();

    private RunningTests() {}

    static void begin() {
        THREADS.add(Thread.currentThread());
    }

    static void end() {
        THREADS.remove(Thread.currentThread());
    }

    /** Whether the current thread runs a test, and the given one runs another. A test's helper threads run none. */
    static boolean runsAnother(Thread thread) {
        Thread current = Thread.currentThread();
        return !thread.equals(current) && THREADS.contains(thread) && THREADS.contains(current);
    }
}
