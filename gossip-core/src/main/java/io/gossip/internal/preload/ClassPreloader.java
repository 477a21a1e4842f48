package io.gossip.internal.preload;

import io.gossip.discovery.MemberLog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.internal.address.Addresses;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.StallListener;
import io.gossip.runtime.Timer;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.transport.internal.Disconnected;
import io.gossip.wire.Address;
import io.gossip.wire.Compressor;
import io.gossip.wire.FramingConfig;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/**
 * Loads a node's classes in parallel by starting a node without a network, while the real node is being prepared.
 *
 * <p>Nearly all of a cold start is the JVM loading and linking 1,300 classes one after another on the thread that first needs them: 600
 * from this library, Netty and SLF4J, the rest from the JDK. Here two other threads need them slightly earlier: one starts a node without a
 * network, the other creates Netty's sockets. The real start then finds the classes loaded, or waits for one that is being loaded. It
 * depends on nothing else here, and no user settings or user code are involved. Once the classes are loaded, a run takes a fraction of a
 * millisecond, so it is simply repeated for every node.
 *
 * <p>A list of class names instead would need maintenance, and would link no lambdas.
 *
 * <p>Do not write two classes that need each other in their static initialisers. Two threads could load them in
 * opposite order, and deadlock.
 */
public final class ClassPreloader {

    private ClassPreloader() {}

    /** Returns at once. */
    public static void begin() {
        begin(new DaemonThreadFactory("gossip-preload"));
    }

    static void begin(ThreadFactory threads) {
        for (Runnable part : List.<Runnable>of(ClassPreloader::protocol, ClassPreloader::sockets)) {
            attempt(() -> threads.newThread(() -> attempt(part)).start());
        }
    }

    private static void attempt(Runnable part) {
        try {
            part.run();
        } catch (Throwable e) {
            // the real start will fail for the same reason and report it
        }
    }

    /** Starts a node on the calling thread, up to the point where it is ready. */
    static void protocol() {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Addresses.DEFAULT_PORT);
        MemberlistConfig memberlist = MemberlistConfig.lan("preload")
                .advertisedAddress(Address.of(address))
                .framing(FramingConfig.plain().withCompressors(List.of(Compressor.named("deflate"))))
                .build();
        SecureRandom random = new SecureRandom();
        EventLoop loop = new InlineEventLoop();
        Disconnected nothing = new Disconnected(loop, address);
        Environment environment = new Environment(loop, nothing, nothing, random, random, Runnable::run);
        SerfConfig config = SerfConfig.builder(memberlist).build();
        MemberLog log = new MemberLog();
        log.leaveOut(memberlist.name());
        Serf serf = Serf.start(config, environment, MemberlistMetrics.NONE, List.of(log))
                .join();
        serf.onNameConflict(conflict -> {}).close();
        new ServiceCatalog(serf).current();
    }

    /** Creates unbound sockets and closes them again, and allocates a receive buffer. */
    static void sockets() {
        close(new NioDatagramChannel());
        close(new NioServerSocketChannel());
        Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(1));
    }

    private static void close(Channel channel) {
        channel.unsafe().closeForcibly(); // how to close a channel that has no event loop
    }

    /** Runs tasks at once, and timers never. */
    private static final class InlineEventLoop implements EventLoop {

        @Override
        public long nanoTime() {
            return 0;
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Timer schedule(long delayNanos, Runnable task) {
            return () -> {};
        }

        @Override
        public boolean inEventLoop() {
            return true;
        }

        @Override
        public void onStall(StallListener listener) {}
    }
}
