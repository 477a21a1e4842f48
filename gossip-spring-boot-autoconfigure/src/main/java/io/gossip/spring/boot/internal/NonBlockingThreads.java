package io.gossip.spring.boot.internal;

import io.netty.util.concurrent.FastThreadLocalThread;
import org.springframework.util.ClassUtils;
import reactor.core.scheduler.Schedulers;

/** The threads that serve many tasks and must not wait: the event loops of Netty, and those that Reactor marks. */
public final class NonBlockingThreads {

    private static final boolean REACTOR =
            ClassUtils.isPresent("reactor.core.scheduler.Schedulers", NonBlockingThreads.class.getClassLoader());

    private NonBlockingThreads() {}

    /**
     * Checks the calling thread.
     *
     * @return true if it must not wait
     */
    public static boolean includeCurrent() {
        return Thread.currentThread() instanceof FastThreadLocalThread
                || (REACTOR && Schedulers.isInNonBlockingThread());
    }
}
