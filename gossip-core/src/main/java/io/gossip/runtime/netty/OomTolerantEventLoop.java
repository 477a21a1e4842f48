package io.gossip.runtime.netty;

import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A thread of Netty that outlives an {@link OutOfMemoryError}. Netty's own would end and leave its sockets open, so no new node
 * could bind the port. Its nodes count as broken all the same, because a timer or a write may be lost.
 */
final class OomTolerantEventLoop extends SingleThreadIoEventLoop {

    private static final long PAUSE_NANOS = 100_000_000;

    /** How often it has run out of memory outside the code of its nodes. */
    final AtomicInteger shortages = new AtomicInteger();

    OomTolerantEventLoop(IoEventLoopGroup group, Executor executor, IoHandlerFactory handlers) {
        super(group, executor, handlers);
    }

    @Override
    protected void run() {
        while (true) {
            try {
                super.run();
                return;
            } catch (OutOfMemoryError e) {
                shortages.incrementAndGet();
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
